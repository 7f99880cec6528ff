#include "office/publish/lost_columns.h"

#include <algorithm>
#include <string>
#include <vector>

#include "identity/canonical/reject.h"
#include "identity/catalogue/catalogue.h"
#include "office/model/table_outcome.h"
#include "office/publish/survey.h"
#include "office/rules/match.h"
#include "tables/importer.h"
#include "tables/mapping.h"

namespace symbolon::office {

LostColumns::LostColumns(const Mapping& mapping) {
  for (const FieldMapping& field : mapping.fields) {
    if (HoldsName(*field.slot) && !field.columns.empty() && !mapping.only_statuses)
      empty_.push_back({&field});
  }
}

void LostColumns::See(const SurveyedRow& row, const Comparison& found) {
  std::erase_if(empty_, [&](const EmptyField& one) { return RecordReader::IsFilled(row, *one.field); });
  if (found.known != Known::kChanged || !found.before) return;
  for (EmptyField& one : empty_) {
    const auto& published = found.before->record.values[one.field->slot->number];
    // A given name that remains alone becomes the family name, so the row may have a value.
    if (published && published != row.record->values[one.field->slot->number]) ++one.losses;
  }
}

std::vector<Refusal> LostColumns::Warnings() const {
  std::vector<Refusal> warnings;
  for (const EmptyField& one : empty_) {
    // A register may well take back one father.
    if (one.losses > 1)
      warnings.push_back({0, one.field->ReportedColumn(), identity::RejectCode::kEmptyColumn});
  }
  return warnings;
}

}  // namespace symbolon::office
