#include "office/publish/doubtful_values.h"

namespace symbolon::office {
namespace {

Objection ObjectionAbout(Objection::Kind kind, const identity::RecordType& type, SlotSet slots) {
  std::vector<std::string> names;
  for (const identity::Slot& slot : type.slots) {
    if (slots[slot.number]) names.emplace_back(slot.name);
  }
  return {kind, Evidence::OfAttributes(std::move(names))};
}

// A Latin name follows its original, and a single name may have moved from its column to the family name.
SlotSet DamagedSlots(const ImportedRow& row, const identity::Record& published) {
  SlotSet damaged, differing;
  for (const auto& [slot, warning] : row.damage) damaged.set(slot);
  for (const identity::Slot& slot : published.type->slots) {
    const uint8_t at = slot.number;
    if (slot.type == identity::ValueType::kLatinName && at >= 2 && damaged[at - 2]) damaged.set(at);
    differing[at] =
        slot.presence != identity::Presence::kDerived && published.values[at] != row.record->values[at];
  }
  return (damaged & differing).any() ? damaged & differing : differing;
}

}  // namespace

Objections DoubtsAboutValues(const ImportedRow& row, const Comparison& found, const Admission& admission) {
  if (!found.before || row.IsLeftOut() || row.has_only_status || !admission.objections.empty()) return {};
  const identity::RecordType& type = *row.record->type;
  if (admission.facts.damage && admission.reason == identity::ReasonName(*admission.facts.damage)) {
    Objections all = {
        ObjectionAbout(Objection::kDoubtfulValue, type, DamagedSlots(row, found.before->record))};
    SlotSet conflicts;
    for (const uint8_t slot : found.merge.conflicts) conflicts.set(slot);
    if (conflicts.any()) all.push_back(ObjectionAbout(Objection::kConflict, type, conflicts));
    return all;
  }
  if (admission.action == RowDecision::kRefuse || found.merge.perhaps_withdrawn.none()) return {};
  return {ObjectionAbout(Objection::kConflict, type, found.merge.perhaps_withdrawn)};
}

}  // namespace symbolon::office
