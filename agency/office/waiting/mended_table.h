#pragma once
// Makes a copy of a registry's table with the cells that a person has corrected. The table itself is not changed.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tables/mapping.h"

namespace symbolon::office {

// New texts by line, and by the position of the column from 0.
using MendedCells = std::map<uint64_t, std::map<size_t, std::string>>;

struct MendedTable {
  std::vector<std::string> columns;
  // The requested lines that are readable, before the change.
  std::map<uint64_t, std::vector<std::string>> rows;
  std::string copy;     // CSV with the table's line numbers, which the same mapping reads in the same way
  std::string changes;  // CSV: line, column, old text, new text
};

// Applies `cells` to a copy. A line without cells is only shown. Fails with `no_such_cell` for a cell that no
// readable row has.
absl::StatusOr<MendedTable> MendTable(const std::string& file, const Mapping& mapping,
                                      const MendedCells& cells);

}  // namespace symbolon::office
