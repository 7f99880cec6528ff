#pragma once
// The offices of an agency. The id of a batch key says which office holds it, so the ledger shows whose a batch is.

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
