#include "client/documents/chip/chip_slots.h"

#include "client/documents/chip/data_group_1.h"
#include "client/documents/chip/security_object.h"

namespace symbolon::documents {

std::optional<identity::RejectCode> SetChipSlots(ByteView ef_sod, identity::Record& record) {
  const auto chip = ReadSecurityObject(ef_sod);
  if (!chip.ok() || chip->signature.state == pki::Signature::State::kUnsupported)
    return identity::RejectCode::kBadSod;
  const Bytes& dg1_hash = chip->hashes.at(1);
  if (HashOfLength(DataGroup1(record.Get("mrz")), dg1_hash.size()) != dg1_hash)
    return identity::RejectCode::kDg1Mismatch;
  for (const auto& [slot, value] : SlotValues(*chip)) {
    record.values[identity::FindSlot(*record.type, slot)->number] = value;
  }
  return std::nullopt;
}

}  // namespace symbolon::documents
