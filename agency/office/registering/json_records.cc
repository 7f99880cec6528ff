#include "office/registering/json_records.h"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <utility>

#include "client/documents/chip/chip_slots.h"
#include "office/rules/record_doubts.h"
#include "tables/value_doubts.h"

namespace symbolon::office {
namespace {

// Names the attribute of each doubt, and adds those that TableWarnings would find in a single cell.
void CompleteDoubts(const Mapping& mapping, ImportedRow& row) {
  for (Refusal& warning : std::exchange(row.warnings, {})) {
    const auto field = std::ranges::find_if(mapping.fields, [&](const FieldMapping& one) {
      return one.ReportedColumn() == warning.column || std::ranges::count(one.columns, warning.column) > 0;
    });
    if (IsDoubt(warning.reason) && field != mapping.fields.end()) warning.column = field->slot->name;
    if (std::ranges::count(row.warnings, warning) == 0) row.warnings.push_back(std::move(warning));
  }
  if (!row.record) return;
  for (const identity::Finding& found : DoubtsOfValues(*row.record, row.AsRegistered())) {
    if (found.reason != identity::RejectCode::kDittoMark && found.reason != identity::RejectCode::kMarkedRow)
      continue;
    // The mark explains what else is odd about its value.
    std::erase_if(row.warnings,
                  [&](const Refusal& one) { return one.column == found.slot->name && IsDoubt(one.reason); });
    row.warnings.push_back(DoubtOfFinding(found));
  }
}

}  // namespace

std::unique_ptr<JsonRecords> JsonRecords::Create(Mapping mapping) {
  return std::unique_ptr<JsonRecords>(new JsonRecords(std::move(mapping)));
}

JsonRecords::JsonRecords(Mapping mapping)
    : mapping_(std::move(mapping)),
      mapper_(mapping_, positions_, /*current_year=*/0, documents::SetChipSlots) {
  const auto add = [this](const std::string& column) {
    if (positions_.emplace(column, columns_.size()).second) columns_.push_back(column);
  };
  if (!mapping_.ef_sod.empty()) add(mapping_.ef_sod);
  for (const FieldMapping& field : mapping_.fields) {
    for (const std::string& column : field.columns) add(column);
    if (field.drop_below_year_if) add(field.drop_below_year_if->column);
  }
}

ImportedRow JsonRecords::Read(const std::function<std::string(const std::string& column)>& value_of) const {
  std::vector<std::string> cells;
  for (const std::string& column : columns_) cells.push_back(value_of(column));
  ImportedRow row;
  identity::Record record(*mapping_.type);
  row.written = mapper_.Map(cells, record, row.key, row.refusals, row.warnings);
  for (std::string& cell : cells) sodium_memzero(cell.data(), cell.size());
  if (!row.ok()) row.incomplete = std::make_shared<identity::Record>(record);
  if (row.ok()) row.record = std::move(record);
  CompleteDoubts(mapping_, row);
  return row;
}

std::string Reasons(const std::vector<Refusal>& refusals) {
  std::string text;
  for (const Refusal& refusal : refusals) {
    text += fmt::format("{}{}: {}. {}", text.empty() ? "" : " ", refusal.column, refusal.reason_code(),
                        identity::ReasonSentence(refusal.reason));
  }
  return text;
}

}  // namespace symbolon::office
