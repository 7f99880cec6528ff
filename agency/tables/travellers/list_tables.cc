#include "tables/travellers/list_tables.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "tables/table/describing_row.h"
#include "tables/table/table.h"
#include "tables/text/text_decoder.h"

namespace symbolon::office {
namespace {

constexpr size_t kMaxListSheets = 20, kMaxListTables = 1000;
constexpr size_t kMaxListRows = 2 * kMaxTravellers;  // Forms have rows with nothing but their number.
constexpr size_t kMaxListCells = 4'000'000;

absl::Status RefusedTable(const TableRow& row, identity::RejectCode code, bool has_header) {
  using identity::RejectCode;
  if (code == RejectCode::kEmptyFile) return ListRefused(kListEmpty, "the file is empty");
  if (!has_header && code != RejectCode::kBadWorkbook && code != RejectCode::kWorkbookTooLarge) {
    return ListRefused(
        kNoTravellerList,
        "this is neither UN/EDIFACT PAXLST or PNRGOV, nor a CSV or xlsx table with headings such as "
        "\"Family name\", \"Passport number\" and \"Issuing state\". A list with only seamen's books cannot "
        "be checked");
  }
  if (code == RejectCode::kBadWorkbook)
    return ListRefused(kListCutOff, "the workbook is cut off or damaged. Ask the carrier to send it again");
  return ListRefused(kListTooLarge, fmt::format("line {}: {}", row.line, identity::ReasonSentence(code)));
}

absl::Status CheckListRow(const TableRow& row) {
  if (row.problem && identity::IsOfWholeFile(*row.problem)) return RefusedTable(row, *row.problem, true);
  // An open quotation mark takes all following rows into its cell.
  if (row.problem != identity::RejectCode::kBadQuoting) return absl::OkStatus();
  return ListRefused(kListDamaged,
                     fmt::format("line {}: a quotation mark is misplaced, or the list is cut off", row.line));
}

// A person may have two passports, but not two family names with a passport after each.
bool HasTablesSideBySide(const ListTable& table) {
  const std::vector<size_t> numbers =
      table.With({Heading::kPassportNumber, Heading::kDocumentNumber, Heading::kKindAndNumber});
  const bool has_gap =
      !numbers.empty() &&
      std::count(table.names.begin() + static_cast<std::ptrdiff_t>(numbers[0]), table.names.end(), "") > 0;
  const auto repeats = [&](Heading heading) {
    const std::vector<size_t> names = table.With({heading});
    return names.size() > 1 &&
           std::ranges::any_of(numbers, [&](size_t i) { return i > names.front() && i < names.back(); });
  };
  return (numbers.size() > 1 || has_gap) && (repeats(Heading::kFamilyName) || repeats(Heading::kName));
}

// A heading may begin with the number of its box, but has no passport number or date.
bool HasNumberOrDate(const std::vector<std::string>& cells) {
  return std::ranges::any_of(
      cells, [](const std::string& cell) { return std::ranges::count_if(cell, absl::ascii_isdigit) > 5; });
}

class SheetTables {
 public:
  SheetTables(Table& sheet, std::vector<ListTable>& tables, TravellerList& list)
      : sheet_(sheet), tables_(tables), list_(list), title_(sheet.title()) {
    for (const ListTable& table : tables) {
      for (const TableRow& row : table.rows) cells_ += row.fields.size();
    }
  }

  absl::Status Read() {
    RETURN_IF_ERROR(BeginTable());
    for (size_t count = 0;; ++count) {
      TableRow row;
      ASSIGN_OR_RETURN(const bool more, sheet_.Next(row));
      if (!more) return absl::OkStatus();
      cells_ += row.fields.size();
      if (count == kMaxListRows || cells_ > kMaxListCells)
        return ListRefused(kListTooLarge,
                           fmt::format("the table has more than {} rows or {} cells: divide it", kMaxListRows,
                                       kMaxListCells));
      RETURN_IF_ERROR(CheckListRow(row));
      RETURN_IF_ERROR(Take(std::move(row)));
    }
  }

 private:
  absl::Status Take(TableRow row) {
    std::vector<std::string> cells;
    std::ranges::transform(row.fields, std::back_inserter(cells), ListedText);
    row.fields = std::move(cells);
    std::vector<TableRow>& rows = tables_.back().rows;
    if (HasNumberOrDate(row.fields) || score_(row.fields) == 0) {
      rows.push_back(std::move(row));
      return absl::OkStatus();
    }
    // Hints come again below a header that each page repeats.
    if (IsRowOfHints(row.fields)) return absl::OkStatus();
    std::vector<TableRow> header = {std::move(row)};
    if (!rows.empty() && !HasNumberOrDate(rows.back().fields)) header.insert(header.begin(), rows.back());
    RETURN_IF_ERROR(sheet_.BeginNextTable(std::move(header), score_));
    return BeginTable();
  }

  absl::Status BeginTable() {
    if (const auto problem = sheet_.header().problem) return RefusedTable(sheet_.header(), *problem, false);
    if (tables_.size() == kMaxListTables)
      return ListRefused(kListTooLarge,
                         fmt::format("the list has more than {} tables: divide it", kMaxListTables));
    ListTable table{.source = list_.sources.size() - 1,
                    .line = sheet_.header().line,
                    .names = sheet_.header().fields,
                    .days = sheet_.days(),
                    .title = title_};
    for (const std::string& name : table.names)
      table.headings.push_back(name.empty() ? Heading::kNone : HeadingOf(name));
    if (HasTablesSideBySide(table))
      return ListRefused(
          kListDamaged,
          "a second table stands beside the first: put it below, on a sheet or into a file of its own");
    if (const std::vector<uint64_t>& lines = sheet_.describing_lines(); !lines.empty())
      list_.remarks.push_back({"describing",
                               fmt::format("{}: lines that only describe the columns: {}",
                                           list_.sources.back(), fmt::join(lines, ", ")),
                               lines});
    if (tables_.empty() || tables_.back().source != table.source || tables_.back().names != table.names)
      tables_.push_back(std::move(table));
    return absl::OkStatus();
  }

  Table& sheet_;
  std::vector<ListTable>& tables_;
  TravellerList& list_;
  const std::string title_;
  TravellerHeaderScore score_;
  size_t cells_ = 0;
};

absl::StatusOr<std::unique_ptr<Table>> OpenForm(ByteView bytes, const std::string& sheet) {
  ASSIGN_OR_RETURN(
      std::unique_ptr<Table> table,
      Table::Open(FileOfBytes(bytes), {"utf-8", {}, sheet, /*is_form=*/true}, TravellerHeaderScore()));
  if (const auto problem = table->header().problem) return RefusedTable(table->header(), *problem, false);
  return table;
}

bool EndsLastLine(ByteView text) {
  const size_t end = text.find_last_not_of(std::string_view("\0\x1A", 2));
  return end != ByteView::npos && (text[end] == '\n' || text[end] == '\r');
}

}  // namespace

std::vector<size_t> ListTable::With(std::initializer_list<Heading> wanted) const {
  std::vector<size_t> found;
  for (const Heading heading : wanted) {
    for (size_t i = 0; i < headings.size(); ++i) {
      if (headings[i] == heading && !names[i].empty()) found.push_back(i);
    }
  }
  return found;
}

std::string ListTable::NameOf(size_t column) const {
  return std::ranges::count(names, names[column]) == 1 ? names[column]
                                                       : fmt::format("{} ({})", names[column], column + 1);
}

std::string ListedCell(const TableRow& row, std::optional<size_t> column) {
  return column && *column < row.fields.size() ? row.fields[*column] : "";
}

absl::Status FindListTables(const ListFile& file, std::vector<ListTable>& tables, TravellerList& list) {
  ASSIGN_OR_RETURN(const std::unique_ptr<Table> table, OpenForm(file.bytes, ""));
  if (table->sheets().size() < 2) {
    list.sources.push_back(file.name);
    RETURN_IF_ERROR(SheetTables(*table, tables, list).Read());
    tables.back().lacks_line_end = !table->is_workbook() && !EndsLastLine(file.bytes);
    return absl::OkStatus();
  }
  if (table->sheets().size() > kMaxListSheets)
    return ListRefused(kListTooLarge,
                       fmt::format("the workbook has more than {} lists: divide it", kMaxListSheets));
  for (const Table::SheetFit& sheet : table->sheets()) {
    list.sources.push_back(fmt::format("{}, {}", file.name, ListedText(sheet.name)));
    ASSIGN_OR_RETURN(const std::unique_ptr<Table> one, OpenForm(file.bytes, sheet.name));
    RETURN_IF_ERROR(Annotate(SheetTables(*one, tables, list).Read(), "sheet " + ListedText(sheet.name)));
  }
  return absl::OkStatus();
}

bool IsTravellerTable(ByteView bytes) {
  const absl::StatusOr<std::unique_ptr<Table>> table = OpenForm(bytes, "");
  return table.ok() && std::ranges::any_of((*table)->header().fields, [](const std::string& name) {
           const Heading heading = HeadingOf(name);
           return heading == Heading::kPassportNumber || heading == Heading::kDocumentNumber ||
                  heading == Heading::kKindAndNumber;
         });
}

// A shorter one, such as "N°", only counts the rows.
bool IsUnreadHeading(const std::string& name) {
  constexpr size_t kLongestCounterHeading = 2 + kReplacementCharacter.size();
  return name.size() > kLongestCounterHeading && name.contains(kReplacementCharacter);
}

bool MayBeTravellerTable(ByteView text) {
  // A seal or a chip's file has delimiters and bad bytes too.
  const auto is_control = [](char c) {
    return absl::ascii_iscntrl(c) && !absl::ascii_isspace(c) && c != '\x1A';
  };
  if (std::ranges::any_of(text, is_control)) return false;
  const auto width = [](const std::vector<std::string>& names) {
    return HasNumberOrDate(names) ? 0 : names.size() - static_cast<size_t>(std::ranges::count(names, ""));
  };
  const absl::StatusOr<std::unique_ptr<Table>> table = Table::Open(FileOfBytes(text), {}, width);
  if (!table.ok()) return false;
  const std::vector<std::string>& names = (*table)->header().fields;
  const auto may_count = [](const std::string& name) {
    return IsUnreadHeading(name) || HeadingOf(name) != Heading::kNone;
  };
  return std::ranges::any_of(names, IsUnreadHeading) && std::ranges::count_if(names, may_count) > 1;
}

}  // namespace symbolon::office
