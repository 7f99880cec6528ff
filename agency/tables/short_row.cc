#include "tables/short_row.h"

#include <algorithm>

#include "tables/name_slots.h"

namespace symbolon::office {
namespace {

bool IsOfMissingValue(const Refusal& refusal) {
  return refusal.reason == identity::RejectCode::kMissingValue ||
         refusal.reason == identity::RejectCode::kNoName;
}

// Returns the slot that the row must fill to say whom it means, or null.
const identity::Slot* FirstMissing(const identity::Record& record) {
  const auto has = [&](const identity::Slot* slot) { return slot != nullptr && record.values[slot->number]; };
  const auto has_words = [&](const identity::Slot* slot) {
    return has(slot) && record.values[slot->number]->find_first_of(" <") != Bytes::npos;
  };
  const auto& slots = record.type->slots;
  if (!has(&slots[record.type->key_slot])) return &slots[record.type->key_slot];
  const auto [family_latin, given_latin, family, given] = PeopleOf(*record.type).front();
  const bool has_family = has(family) || has(family_latin), has_given = has(given) || has(given_latin);
  if (!has_family && !has_given) return family != nullptr ? family : family_latin;
  // One column may have the whole name.
  if ((has_family && has_given) || has_words(family) || has_words(given) || has_words(family_latin))
    return nullptr;
  const auto born = std::ranges::find(slots, identity::ValueType::kBirthDate, &identity::Slot::type);
  return born == slots.end() || has(&*born) ? nullptr : &*born;
}

}  // namespace

bool IsNeededForStatus(const Mapping& mapping, const identity::Slot& slot) {
  const NameSlots holder = PeopleOf(*mapping.type).front();
  return slot.number == mapping.type->key_slot ||
         (&slot == holder.family && mapping.Find(*holder.family_latin) == nullptr);
}

bool ExcuseMissingValues(const Mapping& mapping, const identity::Record& record,
                         std::vector<Refusal>& refusals) {
  if (std::erase_if(refusals, IsOfMissingValue) == 0) return false;
  if (const identity::Slot* const missing = refusals.empty() ? FirstMissing(record) : nullptr) {
    const FieldMapping* const field = mapping.Find(*missing);
    refusals.push_back({0, field != nullptr ? field->ReportedColumn() : std::string(missing->name),
                        identity::RejectCode::kMissingValue});
  }
  return true;
}

}  // namespace symbolon::office
