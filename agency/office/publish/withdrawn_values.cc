#include "office/publish/withdrawn_values.h"

namespace symbolon::office {

Objections ObjectionsOfWithdrawnValues(const ImportedRow& row, const Comparison& found,
                                       const Admission& admission) {
  if (!found.before || row.IsLeftOut() || row.has_only_status || !admission.objections.empty() ||
      admission.action == RowDecision::kRefuse || found.merge.perhaps_withdrawn.none())
    return {};
  std::vector<std::string> names;
  for (const identity::Slot& slot : row.record->type->slots) {
    if (found.merge.perhaps_withdrawn[slot.number]) names.emplace_back(slot.name);
  }
  return {{Objection::kConflict, Evidence::OfAttributes(std::move(names))}};
}

}  // namespace symbolon::office
