#include "tables/table_warnings.h"

#include <absl/container/flat_hash_set.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>

#include <algorithm>

#include "tables/text/cell_guess.h"
#include "tables/text/column_meaning.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

using identity::RejectCode;
using identity::ValueType;

constexpr size_t kDigitsOfSpreadsheets = 15;
constexpr size_t kMostMergedRows = 10'000;

bool IsLongNumber(ByteView text) {
  return text.size() > kDigitsOfSpreadsheets && std::ranges::all_of(text, absl::ascii_isdigit);
}

bool EndsInZeros(ByteView number) {
  return number.find_first_not_of('0', kDigitsOfSpreadsheets) == ByteView::npos;
}

bool IsKnownCellWord(std::string_view text) {
  const std::string folded = Folded(text);
  return std::ranges::any_of(CellWords(),
                             [&](const Words& row) { return std::ranges::count(row.words, folded) > 0; });
}

// Returns a prefix such as "father_", or nothing for another heading. OpenCRVS keeps a parent's details after this box is ticked.
std::string WhoseDetailsAreWithdrawn(const std::string& heading) {
  const std::string folded = Folded(heading);
  for (const char* const phrase :
       {"DETAILS NOT AVAILABLE", "DETAILS UNAVAILABLE", "DETAILS UNKNOWN", "INFORMATIONS NON DISPONIBLES",
        "DATOS NO DISPONIBLES", "DADOS NAO DISPONIVEIS"}) {
    if (const std::optional<std::string> name = WithPhraseReplaced(folded, phrase, "NAME"))
      return MeaningOf(*name).whose;
  }
  return "";
}

}  // namespace

bool IsMarkedCell(const std::string& cell, bool is_number) {
  if (std::ranges::all_of(cell, absl::ascii_isalnum)) return false;  // Most cells are a single word.
  if (cell.contains("\u0336")) return true;
  for (const char* const word : {" VOID", " CANCELLED", " DUPLICATE", " DELETED"}) {
    if (cell.ends_with(word)) return true;
  }
  const size_t start = cell.find_last_of(is_number ? "([ " : "([");
  if (start == std::string::npos || absl::ascii_isdigit(cell.back())) return false;
  // These stems cover the forms of a word, also in languages that the vocabulary lacks.
  const std::string mark = Folded(cell.substr(start + 1));
  return SaysCell(mark, "is_revoked") ||
         std::ranges::any_of(std::array{"anulow", "anulad", "anulat", "annul", "cancel", "duplica", "storni",
                                        "unieważ", "аннул", "анульов", "отмен"},
                             [&](const char* stem) { return mark.starts_with(Folded(stem)); });
}

bool HasLostDigits(ByteView number, ByteView rounded) {
  // The 15th digit may be rounded up.
  return IsLongNumber(number) && number.size() == rounded.size() && !EndsInZeros(number) &&
         EndsInZeros(rounded) && number.starts_with(rounded.substr(0, kDigitsOfSpreadsheets - 1));
}

bool MayBeRounded(ByteView number) {
  return IsLongNumber(number) && EndsInZeros(number);
}

bool IsDittoMark(std::string_view text, bool among_names) {
  constexpr size_t kLongestMark = 16, kLongestShortForm = 5;
  static const absl::flat_hash_set<std::string> words = {
      "ditto", "dito", "idem", "ibid", "ibidem", "same", "as above", "same as above",
      "do.",   "id.",  "ídem", "同上", "то же",  "тоже", "نفسه",     "ঐ"};
  if (text.empty() || text.size() > kLongestMark || absl::ascii_isdigit(text[0])) return false;
  if (words.contains(absl::AsciiStrToLower({text.data(), text.size()}))) return true;
  if (absl::ascii_isupper(text[0])) return false;
  if (text.size() > 2 && text.starts_with('-') && text.ends_with('-') &&
      absl::ascii_isalpha(text[text.size() / 2]))
    return true;
  const std::string plain = absl::StrReplaceAll(std::string(text), {{"〃", "\""},
                                                                    {"„", "\""},
                                                                    {"“", "\""},
                                                                    {"”", "\""},
                                                                    {"″", "\""},
                                                                    {"«", "\""},
                                                                    {"»", "\""},
                                                                    {"''", "\""},
                                                                    {",,", "\""},
                                                                    {"//", "\""},
                                                                    {"–", "-"},
                                                                    {"—", "-"}});
  if (plain.contains('"')) return plain.find_first_not_of("\"-. ") == std::string::npos;
  // In whatever language: "sama", "jw."
  return among_names && text.size() <= kLongestShortForm && absl::ascii_islower(text[0]) &&
         std::ranges::all_of(text, [](char c) { return absl::ascii_islower(c) || c == '.'; }) &&
         !IsKnownCellWord(text);
}

TableWarnings::TableWarnings(const Mapping& mapping, const std::vector<std::string>& header,
                             const ColumnPositions& positions)
    : names_sheet_(!mapping.table.sheet.empty()), key_(&mapping.type->slots[mapping.type->key_slot]) {
  for (const FieldMapping& field : mapping.fields) {
    const identity::Slot* const slot = field.slot;
    if (slot->number > 0 && slot[-1].presence == identity::Presence::kRequiredOneName &&
        mapping.Find(slot[-1]) == nullptr && !mapping.only_statuses)
      lacking_.emplace_back(slot[-1].name);
    const bool is_alone = field.columns.size() == 1 && !field.values;
    const bool is_name = slot->presence == identity::Presence::kRequiredOneName ||
                         (slot->number > 0 && slot[-1].presence == identity::Presence::kRequiredOneName);
    for (const std::string& name : field.columns)
      columns_.push_back({name, positions.at(name), slot, is_alone,
                          is_alone && is_name && !mapping.only_statuses,
                          HoldsDate(*slot) && !field.utc_offset});
  }
  for (size_t position = 0; position < header.size(); ++position) {
    if (std::string whose = WhoseDetailsAreWithdrawn(header[position]); !whose.empty())
      withdrawals_.push_back({header[position], position, std::move(whose)});
  }
}

void TableWarnings::AddWithdrawn(const TableRow& row, std::vector<Refusal>& warnings) const {
  for (const Withdrawal& withdrawal : withdrawals_) {
    if (withdrawal.position >= row.fields.size() || !IsYes(row.fields[withdrawal.position])) continue;
    Refusal warning{0, withdrawal.name, RejectCode::kDetailsWithdrawn};
    for (const Column& column : columns_) {
      if (column.slot->name.starts_with(withdrawal.whose) && !IsNone(row.fields[column.position]))
        warning.slots.set(column.slot->number);
    }
    if (warning.slots.any()) warnings.push_back(std::move(warning));
  }
}

void TableWarnings::OfRow(const TableRow& row, std::vector<Refusal>& warnings) const {
  if (row.doubt) warnings.push_back({0, "", *row.doubt});
  AddWithdrawn(row, warnings);
  const auto has_words = [](const Column& column) {
    return HoldsName(*column.slot) || column.slot->type == ValueType::kText;
  };
  const bool has_capital = std::ranges::any_of(columns_, [&](const Column& column) {
    return has_words(column) && absl::ascii_isupper(row.fields[column.position][0]);
  });
  for (const Column& column : columns_) {
    if ((column.slot == key_ || HoldsName(*column.slot)) &&
        IsMarkedCell(row.fields[column.position], column.slot == key_)) {
      // The mark is no title or sign, so it costs one question.
      std::erase_if(warnings, [&](const Refusal& one) {
        return one.column == column.name &&
               (one.reason == RejectCode::kTitleInName || one.reason == RejectCode::kSignInName ||
                one.reason == RejectCode::kMarkedRow);
      });
      warnings.push_back({0, column.name, RejectCode::kMarkedRow});
    }
    if (has_words(column) && std::ranges::count(row.in_legacy_font, column.position) > 0)
      warnings.push_back({0, column.name, RejectCode::kLegacyFont});
    if (row.line == first_line_ ||
        !IsDittoMark(row.fields[column.position], has_capital && column.is_alone && has_words(column)))
      continue;
    const Refusal warning{0, column.name, RejectCode::kDittoMark};
    if (std::ranges::count(warnings, warning) == 0) warnings.push_back(warning);
  }
}

void TableWarnings::Count(const TableRow& row) {
  if (rows_++ == 0) first_line_ = row.line;
  marked_.Count(row);
  for (Column& column : columns_) {
    const std::string& cell = row.fields[column.position];
    if (column.is_needed) column.is_needed = IsNone(cell);
    if (column.may_be_shifted) column.midnights.Count(cell);
    if (column.slot->type != ValueType::kNumber || !IsLongNumber(cell) || IsStandInNumber(cell)) continue;
    ++column.long_numbers;
    column.rounded += EndsInZeros(cell);
  }
}

void TableWarnings::AddMerged(const Table& table, std::vector<Refusal>& warnings) const {
  for (const MergedCells& range : table.merged()) {
    const auto column = std::ranges::find_if(columns_, [&](const Column& one) {
      return one.position >= range.first_column && one.position <= range.last_column;
    });
    if (range.first_line <= table.header().line || column == columns_.end()) continue;
    const auto is_covered = [&](const Column& one) {
      return one.position > range.first_column && one.position <= range.last_column;
    };
    if (column->position == range.first_column && std::ranges::any_of(columns_, is_covered) &&
        warnings.size() < kMostMergedRows)
      warnings.push_back({range.first_line, column->name, RejectCode::kMergedCells});
    for (uint64_t line = range.first_line + 1; line <= range.last_line && warnings.size() < kMostMergedRows;
         ++line)
      warnings.push_back({line, column->name, RejectCode::kMergedCells, range.first_line});
    // The header's line stands for all rows.
    if (warnings.size() < kMostMergedRows) continue;
    warnings = {{table.header().line, column->name, RejectCode::kMergedCells}};
    return;
  }
}

std::vector<Refusal> TableWarnings::OfTable(const Table& table,
                                            const std::vector<ColumnGroup>& groups) const {
  std::vector<Refusal> warnings;
  AddMerged(table, warnings);
  for (const uint64_t line : table.describing_lines())
    warnings.push_back({line, "", RejectCode::kDescribingRow});
  for (const uint64_t line : marked_.Lines()) warnings.push_back({line, "", RejectCode::kMarkedRow});
  const auto warn = [&](const std::string& column, RejectCode reason) {
    const Refusal warning{table.header().line, column, reason};
    if (std::ranges::count(warnings, warning) == 0) warnings.push_back(warning);
  };
  for (const Column& column : columns_) {
    if (column.is_needed && rows_ > 1) warn(column.name, RejectCode::kEmptyColumn);
    if (column.midnights.is_likely()) warn(column.name, RejectCode::kShiftedMidnight);
    if (column.long_numbers > 1 && column.rounded == column.long_numbers)
      warn(column.name, RejectCode::kDigitsLost);
    const std::string whose = WhoseColumn(groups[column.position]);
    if (!whose.empty() && !column.slot->name.starts_with(whose))
      warn(column.name, RejectCode::kOtherPersonsColumn);
  }
  for (const std::string& name : lacking_) warn(name, RejectCode::kEmptyColumn);
  for (const std::string& sheet : table.filled_sheets()) {
    if (sheet != table.sheet() && !names_sheet_) warn(sheet, RejectCode::kOtherSheet);
  }
  return warnings;
}

}  // namespace symbolon::office
