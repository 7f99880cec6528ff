#pragma once
// Maps the ids of batch signing keys to an agency's offices. Each office has a range of ids, so the ledger shows which
// office published a batch of records.

#include <cstdint>

namespace symbolon::ledger {

inline constexpr uint32_t kKeyIdsPerOffice = 1000;

// 0 is the agency's first office.
constexpr uint32_t OfficeOfKey(uint32_t key_id) {
  return key_id / kKeyIdsPerOffice;
}
constexpr uint32_t FirstKeyOf(uint32_t office) {
  return office * kKeyIdsPerOffice + 1;
}

}  // namespace symbolon::ledger
