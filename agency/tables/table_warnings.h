#pragma once
// Produces import warnings about things other than the mapped values, such as highlighted rows and merged cells, and
// about patterns across rows.

#include <string>
#include <vector>

#include "tables/row_mapper.h"
#include "tables/table/marked_rows.h"
#include "tables/text/time_of_day.h"

namespace symbolon::office {

// Whether the text means "same as above", as "-do-", "idem" or a quotation mark do. Set `among_names` if other cells of
// the row are capitalised; a short, unknown lower-case word then counts too.
bool IsDittoMark(std::string_view text, bool among_names);

// Tells whether a name or a number calls its entry cancelled, as "Joy (cancelled)", "17/24 VOID" and letters with a stroke do.
bool IsMarkedCell(const std::string& cell, bool is_number);

class TableWarnings {
 public:
  // `positions` must give the index of every column that the mapping reads.
  TableWarnings(const Mapping& mapping, const std::vector<std::string>& header,
                const ColumnPositions& positions);

  // Appends the warnings about one row, without line numbers. The type Refusal serves for warnings as well as for
  // rejected rows. Thread-safe.
  void OfRow(const TableRow& row, std::vector<Refusal>& warnings) const;

  // Call it for each row without a problem, in order.
  void Count(const TableRow& row);
  // Returns the warnings about the whole table. Call it after the last row. One with the header's line concerns all rows.
  std::vector<Refusal> OfTable(const Table& table, const std::vector<ColumnGroup>& groups) const;

 private:
  struct Column {
    std::string name;
    size_t position = 0;
    const identity::Slot* slot = nullptr;
    bool is_alone = false;  // whether the attribute is read from this column alone
    // Whether the column should hold the person's name, but has had no value so far.
    bool is_needed = false;
    // Whether the column has dates for which the mapping gives no UTC offset.
    bool may_be_shifted = false;
    ShiftedMidnights midnights{};
    // `long_numbers` counts the numbers of more than 15 digits, and `rounded` how many of them look rounded.
    uint64_t long_numbers = 0, rounded = 0;
  };
  // A column such as "father.detailsNotAvailable", which the mapping need not read.
  struct Withdrawal {
    std::string name;
    size_t position = 0;
    std::string whose;
  };

  void AddWithdrawn(const TableRow& row, std::vector<Refusal>& warnings) const;
  void AddMerged(const Table& table, std::vector<Refusal>& warnings) const;

  std::vector<Column> columns_;
  std::vector<Withdrawal> withdrawals_;
  bool names_sheet_;                  // whether the mapping selects a sheet
  const identity::Slot* key_;         // the attribute that holds the register number
  std::vector<std::string> lacking_;  // the family-name attributes that have no column
  uint64_t rows_ = 0, first_line_ = 0;
  MarkedRows marked_;
};

// Whether `rounded` is `number` after a spreadsheet has rounded it to 15 significant digits.
bool HasLostDigits(ByteView number, ByteView rounded);
// Whether the number has more than 15 digits, and only zeros after the 15th.
bool MayBeRounded(ByteView number);

}  // namespace symbolon::office
