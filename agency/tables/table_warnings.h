#pragma once
// Warns of what a table holds besides the mapped values, and of what shows only when rows are compared. Rows with such a
// warning are published as they stand.

#include <string>
#include <unordered_map>
#include <vector>

#include "tables/row_mapper.h"
#include "tables/table/marked_rows.h"
#include "tables/text/time_of_day.h"

namespace symbolon::office {

// Recognises "-do-", "idem", a quotation mark. `among_names`: other cells of the row begin with a capital letter.
bool IsDittoMark(std::string_view text, bool among_names);

class TableWarnings {
 public:
  // `positions` has every column of the mapping.
  TableWarnings(const Mapping& mapping, const std::unordered_map<std::string, size_t>& positions);

  // Thread-safe. Appends warnings without lines.
  void OfRow(const TableRow& row, std::vector<Refusal>& warnings) const;

  // Call it for each row without a problem, in order.
  void Count(const TableRow& row);
  // Returns the warnings about the whole table. Call it after the last row.
  std::vector<Refusal> OfTable(const Table& table, const std::vector<ColumnGroup>& groups) const;

 private:
  struct Column {
    std::string name;
    size_t position = 0;
    const identity::Slot* slot = nullptr;
    bool is_alone = false;   // its field reads no other column
    bool is_needed = false;  // it is for the holder's name, and no cell has had one so far
    bool may_be_shifted = false;
    ShiftedMidnights midnights{};
    uint64_t long_numbers = 0, rounded = 0;
  };
  void AddMerged(const Table& table, std::vector<Refusal>& warnings) const;

  std::vector<Column> columns_;
  bool names_sheet_;
  const identity::Slot* key_;
  std::vector<std::string> lacking_;  // family names without a column
  uint64_t rows_ = 0, first_line_ = 0;
  MarkedRows marked_;
};

// Whether a spreadsheet, which keeps 15 digits, would make `rounded` of `number`.
bool HasLostDigits(ByteView number, ByteView rounded);
// Whether the number has more digits than a spreadsheet keeps, and all further ones are zeros.
bool MayBeRounded(ByteView number);

}  // namespace symbolon::office
