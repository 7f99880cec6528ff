#pragma once
// Makes a copy of a registry's table with the cells that a person has corrected. The table itself is not changed.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tables/mapping.h"

namespace symbolon::office {

// The corrected cell texts, keyed by line number and then by zero-based column index.
using MendedCells = std::map<uint64_t, std::map<size_t, std::string>>;

struct MendedTable {
  std::vector<std::string> columns;
  // The original cells of the requested lines, by line number. Unreadable lines are omitted.
  std::map<uint64_t, std::vector<std::string>> rows;
  // The corrected table as CSV. It has the original's line numbers, and can be read with the same mapping.
  std::string copy;
  std::string changes;  // CSV: line, column, old text, new text
};

// Applies `cells` to a copy. A line that maps to no cells is left unchanged, but is still returned in `rows`. Fails
// with `no_such_cell` for a cell that no readable row has.
absl::StatusOr<MendedTable> MendTable(const std::string& file, const Mapping& mapping,
                                      const MendedCells& cells);

}  // namespace symbolon::office
