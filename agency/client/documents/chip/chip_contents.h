#pragma once
// The contents of a passport's chip, as single files or as an ICAO Digital Travel Credential (DTC). They are not checked
// yet.

#include <absl/status/status.h>

#include <map>
#include <optional>

#include "base/bytes.h"

namespace symbolon::documents {

inline constexpr size_t kMaxChipFileBytes = 1 << 20;  // also limits a DTC; whole chips have about 100 KiB
inline constexpr int kSecurityObjectFile = 0;  // the other files go by the numbers of their data groups

struct ChipContents {
  std::optional<Bytes> mrz;               // the MRZ in data group 1, as ReadMrz returns it
  std::optional<Bytes> ef_sod;            // the security object
  std::map<int, Bytes> data_groups = {};  // 2 to 16, without a reader's padding
  size_t data_group_2_at = 0;             // its offset in the DTC that had it
};

// Returns the number of a chip's file, even a truncated one, or nullopt for a text, EF.COM, EF.DIR and the like.
std::optional<int> ChipFileNumber(ByteView file);

// Fails with InvalidArgument if the bytes are not the whole file of that number, or `chip` has another such file. The
// security object is read only when the chip is checked.
absl::Status AddChipFile(int number, ByteView file, ChipContents& chip);

// Whether the bytes begin like a DTC of any type. No text does.
bool IsDtc(ByteView bytes);

// Adds the files in a DTC of type 1 (eMRTD-bound). InvalidArgument otherwise. Types 2 and 3 are named in the message, and
// have the reasons (base/error_reason.h) "dtc_type_2" and "dtc_type_3".
absl::Status AddDtc(ByteView dtc, ChipContents& chip);

}  // namespace symbolon::documents
