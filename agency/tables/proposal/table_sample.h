#pragma once
// Reads a table of which nothing is known, to find out what it is: its encoding or its sheet, its delimiter, where its columns
// are named, and what is in them.

#include <absl/status/statusor.h>

#include <string>
#include <utility>
#include <vector>

#include "tables/proposal/question.h"
#include "tables/table/table.h"

namespace symbolon::office {

struct SampleColumn {
  std::string name;    // as DistinctNames() gives it; empty if the column has neither a name nor a text
  bool usable = true;  // an attribute may be guessed for it
  std::vector<std::pair<std::string, size_t>>
      values{};       // the different texts in order, and in how many rows they are
  size_t filled = 0;  // rows with a text
  ColumnGroup group{};
  std::string written = name;  // in the header, as CanonicalText() gives it
};

struct TableSample {
  TableSettings settings;  // for a mapping file; they name a sheet only if several have records
  bool is_workbook = false;
  bool is_utf8_beyond_ascii = false;  // This is as in TableEncoding.
  std::string title;                  // what stands above the header
  uint64_t header_line = 1;
  std::vector<SampleColumn> columns;
  std::vector<std::vector<std::string>> rows;  // cells as CanonicalText() gives them
  std::vector<Question> questions;             // about the sheet and the encoding

  // Sets `values` and `filled` of the column at position `i` from the rows.
  void CountValues(size_t i);
  // Tells whether a column has this name, as ColumnKey compares names.
  bool HasColumn(const std::string& name) const;
  // Of the header (ISO 639); empty if it does not show it.
  std::string Language() const;
};

// How much a row looks like the header of a register.
size_t RegisterHeaderScore(const std::vector<std::string>& names);

// Reads the whole file, because registers are sorted by year or place. It keeps rows from everywhere, and each text of the
// columns that have few, in at most 64 MiB. Sums and remarks are left out. Returns InvalidArgument if the file is no table,
// is past a limit, or has no line with names for the columns, or if it contradicts the answer "encoding". While that answer
// is needed (UnansweredEncoding), the sample has nothing but its question.
absl::StatusOr<TableSample> ReadTableSample(const TableFile& file, const Answers& answers = {},
                                            const HeaderScore& score = RegisterHeaderScore);

}  // namespace symbolon::office
