#pragma once
// Gets the checkpoints that outside witnesses have cosigned, from the nodes or from an export. No signature is checked here.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/profile/profile.h"
#include "ledger/checkpoint/signed_note.h"

namespace symbolon {

// This is the name of their file in an export.
inline constexpr char kCosignedFile[] = "cosigned";

// Asks all nodes, because only one of them may talk to a witness. Call it before fetching the head that should cover them.
absl::StatusOr<std::vector<ledger::SignedNote>> CollectCosigned(const ClientProfile& profile);

// Writes no file if there are no notes.
absl::Status WriteCosigned(const std::string& folder, const std::vector<ledger::SignedNote>& notes);
// Returns no notes if the export has no such file, and skips those that are malformed.
absl::StatusOr<std::vector<ledger::SignedNote>> ReadCosigned(const std::string& folder);

}  // namespace symbolon
