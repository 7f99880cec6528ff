#pragma once
// Reads the files that the user supplies for checking a passport's chip.

#include <absl/status/statusor.h>

#include <string>

#include "client/judge/check_options.h"

namespace symbolon {

struct ChipEvidence;

inline constexpr size_t kMaxChipFolderFiles = 100;

// Whether a folder of CA certificates exists and is not empty. Also returns true for an unreadable folder, so that the
// check fails instead of running without those certificates.
bool MayHoldCertificates(const std::string& folder);

// Whether the path is a folder, or a file that begins like a DTC or a file of a chip. A pipe is left unread.
bool HoldsChip(const std::string& path);

// Reads all files. From a chip's folder it takes only chip files, and does not trust certificates
// there. Fails with InvalidArgument, naming the file, if a file has the wrong type, is too long, or contradicts another
// file. With a challenge, files that contradict a DTC are a finding about the chip, and no error.
absl::StatusOr<ChipEvidence> ReadChipFiles(const ChipFiles& files);

}  // namespace symbolon
