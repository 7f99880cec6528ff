// Relates the doubts of a row to its attributes (tables/row_mapper.h).

#include <algorithm>

#include "tables/row_mapper.h"

namespace symbolon::office {

void NameDoubtedSlots(const Mapping& mapping, std::span<Refusal> warnings) {
  for (Refusal& warning : warnings) {
    if (warning.slots.any() || !RuleOfDoubt(warning.reason).is_of_column) continue;
    for (const FieldMapping& field : mapping.fields) {
      if (field.ReportedColumn() == warning.column || std::ranges::count(field.columns, warning.column) > 0)
        warning.slots.set(field.slot->number);
    }
  }
}

bool DoubtsNewValue(const Refusal& warning, const identity::Record& row, const identity::Record* published) {
  if (!IsDoubt(warning.reason)) return false;
  if (published == nullptr || warning.slots.none()) return true;
  return std::ranges::any_of(row.type->slots, [&](const identity::Slot& slot) {
    const auto differs = [&](size_t at) { return published->values[at] != row.values[at]; };
    // A single name is the family name, whatever its column.
    const bool may_have_moved = slot.name.contains("given_name") && !row.values[slot.number];
    return warning.slots[slot.number] &&
           (differs(slot.number) || (may_have_moved && differs(slot.number - 1)));
  });
}

}  // namespace symbolon::office
