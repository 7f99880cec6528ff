#pragma once
// A row is "shifted" if it has more or fewer cells than its table, as when an exporter does not quote a comma.
// Nothing shows where that has happened, so each place must be tried.

#include <cstddef>
#include <set>
#include <string>
#include <vector>

namespace symbolon::office {

// Returns the different ways to give the row `width` cells. Surplus cells are joined by `delimiter`, and missing ones
// are empty. That is tried in and behind each of the `columns`, and at both ends. Further ways move the whole row, for
// faults on both sides of a column.
std::vector<std::vector<std::string>> AlignmentsOf(const std::vector<std::string>& cells, size_t width,
                                                   const std::set<size_t>& columns, char delimiter);

}  // namespace symbolon::office
