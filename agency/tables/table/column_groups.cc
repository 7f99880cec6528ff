#include "tables/table/column_groups.h"

#include <absl/strings/ascii.h>

#include <algorithm>

namespace symbolon::office {

bool MayHaveHeadings(const std::vector<std::string>& cells) {
  constexpr std::ptrdiff_t kMostWords = 6;
  const auto is_heading = [](const std::string& cell) {
    const auto digits = static_cast<size_t>(std::ranges::count_if(cell, absl::ascii_isdigit));
    return cell.empty() || (digits < 2 && digits < cell.size() && !cell.contains(':') &&
                            std::ranges::count(cell, ' ') < kMostWords);
  };
  return std::ranges::all_of(cells, is_heading);
}

void AddHeadings(const std::vector<std::string>& cells, uint64_t line, std::span<const MergedCells> merged,
                 std::vector<ColumnGroup>& groups) {
  std::vector<size_t> ends(cells.size());
  for (const MergedCells& range : merged) {
    if (range.first_line == line && range.first_column < ends.size())
      ends[range.first_column] = range.last_column + 1;
  }
  const bool is_exact = std::ranges::any_of(ends, [](size_t end) { return end > 0; });
  const bool is_alone = std::ranges::count(cells, "") + 1 == std::ssize(cells);
  const auto is_named = [&](size_t i) { return i < groups.size() && !groups[i].own.empty(); };
  for (size_t first = 0; first < cells.size(); ++first) {
    if (cells[first].empty() || !is_named(first)) continue;
    size_t end = first + 1;
    while (is_named(end) && (is_exact ? end < ends[first] : end >= cells.size() || cells[end].empty())) ++end;
    const ColumnMeaning meaning = MeaningOf(cells[first]);
    const bool names_person = meaning.sure && meaning.what.empty() && !meaning.whose.empty();
    for (size_t i = first + 1; names_person && !is_exact && i < end; ++i) {
      if (MeaningOf(groups[i].own).what.starts_with("registration")) end = i;
    }
    const bool is_title = !names_person && is_alone && (first == 0 || !is_named(first - 1)) &&
                          (!is_named(end) || std::ranges::count(cells[first], ' ') > 1);
    for (size_t i = first; i < end && !is_title; ++i) {
      ColumnGroup& group = groups[i];
      group = {group.heading.empty() ? cells[first] : cells[first] + " " + group.heading, group.own,
               end - first, is_exact};
    }
  }
}

}  // namespace symbolon::office
