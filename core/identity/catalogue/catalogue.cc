#include "identity/catalogue/catalogue.h"

#include "identity/catalogue/schema.h"

namespace symbolon::identity {
namespace {

constexpr const RecordType* kIssued[] = {&catalogue::kBirth,
                                         &catalogue::kDeath,
                                         &catalogue::kMarriage,
                                         &catalogue::kIdentityDocument,
                                         &catalogue::kTravelDocument,
                                         &catalogue::kProtectionStatus,
                                         &catalogue::kVisa};
constexpr auto kAll = std::span(kIssued).first(std::size(kIssued) - 1);
// No earlier release knows this number, so none can read an eVisa from a vault.
constexpr uint16_t kStoredVisa = 0x105;

}  // namespace

const RecordType* FindRecordType(uint16_t type, uint8_t version) {
  for (const RecordType* t : kAll) {
    if (t->type == type && t->version == version) return t;
  }
  return nullptr;
}

const RecordType* FindRecordType(std::string_view name) {
  const RecordType* found = nullptr;
  for (const RecordType* t : kIssued) {
    if (t->name == name && (found == nullptr || t->version > found->version)) found = t;
  }
  return found;
}

std::span<const RecordType* const> AllRecordTypes() {
  return kAll;
}

std::span<const RecordType* const> AllIssuedTypes() {
  return kIssued;
}

bool IsEvisa(const RecordType& type) {
  return &type == &catalogue::kVisa;
}

uint16_t StoredNumberOf(const RecordType& type) {
  return IsEvisa(type) ? kStoredVisa : type.type;
}

const RecordType* FindStoredType(uint16_t number, uint8_t version) {
  return number == kStoredVisa && version == catalogue::kVisa.version ? &catalogue::kVisa
                                                                      : FindRecordType(number, version);
}

const Slot* FindSlot(const RecordType& type, std::string_view name) {
  for (const Slot& slot : type.slots) {
    if (slot.name.size() == name.size() && !name.empty() && slot.name[0] == name[0] && slot.name == name)
      return &slot;
  }
  return nullptr;
}

}  // namespace symbolon::identity
