#include "office/waiting/mended_table.h"

#include <absl/strings/str_replace.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/publish/file_source.h"
#include "tables/importer.h"
#include "tables/table/spreadsheet_text.h"
#include "tables/text/written_date.h"

namespace symbolon::office {
namespace {

constexpr char kUtf8Mark[] = "\xEF\xBB\xBF";
// What is refused in a workbook must not pass as text.
constexpr char kSpoiltCell[] = "#VALUE!";

// A workbook's date counts whatever the column's format is. As text it must have that format.
std::string DateAsText(const FieldMapping& field, const std::string& date) {
  if (!HoldsDate(*field.slot)) return kSpoiltCell;
  const auto meant = ReadDate(date, identity::DateFormat(), field.calendar);
  if (field.columns.size() > 1 || !meant.ok()) return date;
  const auto part = [&](size_t at) { return date.size() > at ? date.substr(at, 2) : "00"; };
  const std::string written = absl::StrReplaceAll(
      field.date_format.text(),
      {{"YYYY", date.substr(0, 4)}, {"MONTH", part(5)}, {"MM", part(5)}, {"DD", part(8)}});
  for (const std::string& text : {written, date}) {
    const auto read = ReadDate(text, field.date_format, field.calendar);
    if (read.ok() && *read == *meant) return text;
  }
  return kSpoiltCell;
}

// A CSV copy would lose these marks, and their doubts with them. The file alone decides, because an answer may hide a doubt.
absl::StatusOr<bool> HasFormattedRows(const std::string& file, const Mapping& mapping) {
  ASSIGN_OR_RETURN(const auto source, FileSource::Open(file));
  ASSIGN_OR_RETURN(const auto table, OpenTableFor(mapping, source->AsTable()));
  if (!table->is_workbook()) return false;
  for (TableRow row;;) {
    ASSIGN_OR_RETURN(const bool more, table->Next(row));
    if (!more) break;
    if (row.doubt || row.has_note || !row.in_legacy_font.empty() ||
        std::ranges::any_of(row.colours, [](uint32_t colour) { return colour != 0; }))
      return true;
  }
  return std::ranges::any_of(
      table->merged(), [&](const MergedCells& range) { return range.first_line > table->header().line; });
}

// By the position of the column; null where no field reads it.
std::vector<const FieldMapping*> FieldsByColumn(const Mapping& mapping,
                                                const std::vector<std::string>& names) {
  std::vector<const FieldMapping*> fields(names.size());
  for (const FieldMapping& field : mapping.fields) {
    for (const std::string& column : field.columns) {
      for (size_t i = 0; i < names.size(); ++i) {
        if (ColumnKey(names[i]) == ColumnKey(column)) fields[i] = &field;
      }
    }
  }
  return fields;
}

void WorkbookRowAsText(const std::vector<const FieldMapping*>& fields, TableRow& row) {
  row.fields.resize(fields.size());  // notes beside the table
  for (size_t i = 0; i < fields.size(); ++i) {
    std::string& cell = row.fields[i];
    std::ranges::replace_if(
        cell, [](char c) { return c == '\n' || c == '\r'; }, ' ');  // a row is one line
    if (fields[i] == nullptr) continue;
    if (row.kind(i) == CellKind::kNoResult) cell = kSpoiltCell;
    if (row.kind(i) == CellKind::kDate) cell = DateAsText(*fields[i], cell);
  }
}

absl::Status NoSuchCell(uint64_t line) {
  return WithReason(absl::InvalidArgumentError(fmt::format(
                        "line {}: the table has no such cell, or its new text has a line break", line)),
                    "no_such_cell");
}

}  // namespace

absl::StatusOr<MendedTable> MendTable(const std::string& file, const Mapping& mapping,
                                      const MendedCells& cells) {
  // A pipe can be read only once, and is never a workbook.
  if (std::error_code error; std::filesystem::is_regular_file(file, error)) {
    ASSIGN_OR_RETURN(const bool is_formatted, HasFormattedRows(file, mapping));
    if (is_formatted) {
      return WithReason(absl::FailedPreconditionError("this workbook has struck, hidden, merged or coloured "
                                                      "rows, comments or legacy fonts, which a copy "
                                                      "would lose: correct the cells in the spreadsheet"),
                        "formatted_workbook");
    }
  }
  ASSIGN_OR_RETURN(const auto source, FileSource::Open(file));
  ASSIGN_OR_RETURN(const auto table, OpenTableFor(mapping, source->AsTable()));
  const char delimiter = table->delimiter();
  MendedTable mended{table->header().fields, {}, kUtf8Mark, kUtf8Mark};
  mended.changes += SpreadsheetLine({"line", "column", "old", "new"}, delimiter);
  const std::vector<const FieldMapping*> fields = FieldsByColumn(mapping, mended.columns);
  uint64_t next_line = 1;
  const auto add = [&](const TableRow& row) {
    for (; next_line < row.line; ++next_line) mended.copy += "\r\n";
    const std::string text = SpreadsheetLine(row.fields, delimiter);
    next_line += static_cast<uint64_t>(std::ranges::count(text, '\n'));
    mended.copy += text;
  };
  TableRow row = table->header();
  for (bool is_header = true, more = true; more; is_header = false) {
    if (row.problem && (is_header || identity::IsOfWholeFile(*row.problem))) {
      return WithReason(absl::InvalidArgumentError(std::string(identity::ReasonSentence(*row.problem))),
                        identity::ReasonName(*row.problem));
    }
    if (row.problem) {
      // Parts of it may be missing, so it must stay unreadable.
      row.fields.resize(std::max(row.fields.size(), fields.size() + 1), kSpoiltCell);
    } else if (!is_header && table->is_workbook()) {
      WorkbookRowAsText(fields, row);
    }
    if (const auto named = cells.find(row.line); named != cells.end() && !is_header && !row.problem) {
      mended.rows[row.line] = row.fields;
      for (const auto& [column, text] : named->second) {
        if (column >= fields.size() || text.find_first_of("\r\n") != std::string::npos)
          return NoSuchCell(row.line);
        mended.changes += SpreadsheetLine(
            {std::to_string(row.line), mended.columns[column], row.fields[column], text}, delimiter);
        row.fields[column] = text;
      }
    }
    add(row);
    ASSIGN_OR_RETURN(more, table->Next(row));
  }
  for (const auto& [line, texts] : cells) {
    if (!texts.empty() && !mended.rows.contains(line)) return NoSuchCell(line);
  }
  return mended;
}

}  // namespace symbolon::office
