#pragma once
// Finds the rows of a workbook that somebody has highlighted with a cell comment, or with a colour that differs from
// the rest of the column. Regularly alternating row colours are ignored.

#include <map>
#include <set>
#include <vector>

#include "tables/table/table_row.h"

namespace symbolon::office {

class MarkedRows {
 public:
  // Call it for each row below the header, in order.
  void Count(const TableRow& row);
  // Returns the marked lines. Call it after the last row.
  std::set<uint64_t> Lines() const;

 private:
  struct Colour {
    uint64_t cells = 0;
    uint8_t mark = 0;  // It counts the colours of a column from 1.
  };
  // A band is a run of cells with one colour. A band is regular if it has as many rows as the previous band.
  struct Column {
    std::map<uint32_t, Colour> colours{};
    std::vector<uint8_t> mark_of_line{};  // It is 0 for an empty cell.
    // The colour of the last non-empty cell.
    uint32_t last = 0;
    // `height` and `height_before` count the cells of the current band and of the previous band.
    uint64_t cells = 0, height = 0, height_before = 0, ended_bands = 0, regular_bands = 0;

    // Returns the column's colours, the most frequent first.
    std::vector<uint32_t> Ranked() const;
  };

  std::vector<Column> columns_;
  // The lines that have a cell comment.
  std::set<uint64_t> noted_;
};

}  // namespace symbolon::office
