#include "tables/table/marked_rows.h"

#include <algorithm>
#include <utility>

namespace symbolon::office {
namespace {

// These bound the memory. Further colours of a column count as one.
constexpr size_t kMostColouredColumns = 100, kMostColours = 16, kMostLinesOfSheet = 1 << 20;

}  // namespace

void MarkedRows::Count(const TableRow& row) {
  if (row.has_note) noted_.insert(row.line);
  for (size_t i = 0; i < std::min(row.colours.size(), kMostColouredColumns); ++i) {
    if (i == columns_.size()) columns_.emplace_back();
    if (row.fields[i].empty()) continue;
    Column& column = columns_[i];
    const uint32_t now = row.colours[i];
    Colour& colour =
        column
            .colours[column.colours.size() < kMostColours || column.colours.contains(now) ? now : UINT32_MAX];
    if (colour.cells++ == 0) colour.mark = static_cast<uint8_t>(column.colours.size());
    if (row.line <= kMostLinesOfSheet) {
      column.mark_of_line.resize(std::max(column.mark_of_line.size(), row.line + 1));
      column.mark_of_line[row.line] = colour.mark;
    }
    if (std::exchange(column.last, now) != now && column.cells > 0) {
      ++column.ended_bands;
      column.regular_bands += column.height == column.height_before;
      column.height_before = std::exchange(column.height, 0);
    }
    ++column.height;
    ++column.cells;
  }
}

std::vector<uint32_t> MarkedRows::Column::Ranked() const {
  std::vector<uint32_t> ranked;
  ranked.reserve(colours.size());
  for (const auto& [number, colour] : colours) ranked.push_back(number);
  std::ranges::stable_sort(ranked, std::greater(), [&](uint32_t number) { return colours.at(number).cells; });
  return ranked;
}

std::set<uint64_t> MarkedRows::Lines() const {
  // A column with gaps does not show the stripes, so those of any column count for all. A deleted row breaks a few bands.
  std::set<uint32_t> stripes;
  for (const Column& column : columns_) {
    if (column.ended_bands < 3 || column.regular_bands * 4 < (column.ended_bands - 1) * 3) continue;
    const std::vector<uint32_t> ranked = column.Ranked();
    if (column.colours.at(ranked[1]).cells * 3 >= column.cells &&
        column.height <= column.height_before + column.cells / 10)
      stripes.insert({ranked[0], ranked[1]});
  }
  std::set<uint64_t> lines = noted_;
  for (const Column& column : columns_) {
    for (const auto& [number, colour] : column.colours) {
      if (number == column.Ranked().front() || stripes.contains(number)) continue;
      for (uint64_t line = 0; line < column.mark_of_line.size(); ++line) {
        if (column.mark_of_line[line] == colour.mark) lines.insert(line);
      }
    }
  }
  return lines;
}

}  // namespace symbolon::office
