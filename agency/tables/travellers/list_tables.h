#pragma once
// Finds the tables of a passenger or crew list in a CSV file or a workbook. One sheet may have several tables.

#include <absl/status/status.h>

#include <string>
#include <vector>

#include "identity/canonical/date.h"
#include "tables/table/table_row.h"
#include "tables/travellers/headings.h"
#include "tables/travellers/read_list.h"

namespace symbolon::office {

struct ListTable {
  size_t source = 0;  // an index into TravellerList::sources
  uint64_t line = 0;  // the line of its header
  std::vector<std::string> names{};
  std::vector<Heading> headings{};  // one for each name
  std::vector<TableRow> rows{};     // with cells cleaned for display by ListedText()
  identity::DayCount days = identity::DayCount::kExcel1900;
  // Whether the table is at the end of a CSV file that lacks its final newline.
  bool lacks_line_end = false;
  std::string title{};  // the text above the first table of its sheet

  // Returns the columns that have one of these headings, in the order of the headings.
  std::vector<size_t> With(std::initializer_list<Heading> wanted) const;
  // Returns the name by which the user chooses this column when asked about an ambiguous heading. A duplicate name gets
  // its position, as in "Expiry (5)".
  std::string NameOf(size_t column) const;
};

// Returns an empty text if there is no such cell.
std::string ListedCell(const TableRow& row, std::optional<size_t> column);

// Appends the file's tables to `tables`, and their file and sheet names to `list.sources`. Errors have one of the
// reasons in traveller.h, such as kListTooLarge. The file is a workbook, or UTF-8.
absl::Status FindListTables(const ListFile& file, std::vector<ListTable>& tables, TravellerList& list);

// Whether the table's header names a passport's or document's number, and a name or a state. The bytes are a workbook, or UTF-8.
bool IsTravellerTable(ByteView bytes);

// Whether so many letters of a heading are lost that it may stand above passports or their expiry dates.
bool IsUnreadHeading(const std::string& name);

// Whether the UTF-8 text is a table whose headings may be those of a list, once their lost letters are known.
bool MayBeTravellerTable(ByteView text);

}  // namespace symbolon::office
