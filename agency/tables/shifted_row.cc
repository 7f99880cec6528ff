#include "tables/shifted_row.h"

#include <algorithm>

namespace symbolon::office {
namespace {

// A row with more faults than these is no longer tried at every distance.
constexpr size_t kLongestMove = 8;

// Joins the cell at `place` with the following ones, or inserts empty cells there, until the row has `width` cells.
std::vector<std::string> AlignedAt(std::vector<std::string> cells, size_t place, size_t width,
                                   char delimiter) {
  if (cells.size() <= width) {
    const auto at = cells.begin() + static_cast<std::ptrdiff_t>(std::min(place, cells.size()));
    cells.insert(at, width - cells.size(), "");
    return cells;
  }
  const auto first = cells.begin() + static_cast<std::ptrdiff_t>(std::min(place, width - 1));
  const auto end = first + 1 + static_cast<std::ptrdiff_t>(cells.size() - width);
  std::for_each(first + 1, end, [&](const std::string& cell) { *first += delimiter + cell; });
  cells.erase(first + 1, end);
  return cells;
}

}  // namespace

std::vector<std::vector<std::string>> AlignmentsOf(const std::vector<std::string>& cells, size_t width,
                                                   const std::set<size_t>& columns, char delimiter) {
  std::vector<std::vector<std::string>> all;
  const auto add = [&](std::vector<std::string> one) {
    if (std::ranges::count(all, one) == 0) all.push_back(std::move(one));
  };
  std::set<size_t> places = {0, width};
  for (const size_t column : columns) places.insert({column, column + 1});
  for (const size_t place : places) add(AlignedAt(cells, place, width, delimiter));
  const bool is_long = cells.size() > width;
  const size_t faults = is_long ? cells.size() - width : width - cells.size();
  for (size_t before = 0; before <= std::min(faults, kLongestMove); ++before) {
    std::vector<std::string> moved(cells.begin() + static_cast<std::ptrdiff_t>(is_long ? before : 0),
                                   cells.end());
    if (!is_long) moved.insert(moved.begin(), before, "");
    moved.resize(width);
    add(std::move(moved));
  }
  return all;
}

}  // namespace symbolon::office
