#pragma once
// Assigns each office of an agency a range of numbers for its status lists, the signed lists that say which of its
// documents are still valid (docs/specification/documents.md#3-status-lists).

#include <absl/algorithm/container.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "base/sha256.h"
#include "ledger/members/offices.h"
#include "ledger/members/registry.h"

namespace symbolon::api {

inline constexpr uint64_t kListNumbersPerOffice = 4096;

constexpr uint64_t FirstListOf(uint32_t office) {
  return office * kListNumbersPerOffice;
}
// Returns how many list numbers the office may use. With 255 offices, a node keeps at most 2.5 GiB of lists.
constexpr uint64_t MaxListsOf(uint32_t office) {
  return office == 0 ? kListNumbersPerOffice : 64;
}

// A caller of GetSnapshot sends a fingerprint of each list that it already has, so that the list is not sent again.
inline constexpr size_t kListFingerprintBytes = 8;
inline Bytes ListFingerprint(ByteView token) {
  return Bytes(View(Sha256(token)).substr(0, kListFingerprintBytes));
}

// The name prefix of the files in which a node stores the status lists that offices upload (proto/publishing.proto).
inline constexpr std::string_view kStatusListFilePrefix = "STATUS_LIST-";
inline std::string StatusListFile(uint64_t list) {
  return std::string(kStatusListFilePrefix) + std::to_string(list);
}

// Whether an office of the agency may use this number.
inline bool IsListOf(const ledger::Agency& agency, uint64_t list) {
  if (list < MaxListsOf(0)) return true;
  return absl::c_any_of(agency.batch_keys, [&](const ledger::BatchKey& key) {
    const uint32_t office = ledger::OfficeOfKey(key.id);
    return list >= FirstListOf(office) && list - FirstListOf(office) < MaxListsOf(office);
  });
}

}  // namespace symbolon::api
