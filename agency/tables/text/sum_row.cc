#include "tables/text/sum_row.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tables/text/cell_guess.h"

namespace symbolon::office {
namespace {

// A database's client ends with "(3 rows affected)", in the language of its user.
bool CountsRows(const std::string& text) {
  const size_t after_number = text.find_first_not_of("0123456789", 1);
  return text.starts_with('(') && text.ends_with(')') && after_number > 1 && text[after_number] == ' ';
}

}  // namespace

bool IsSumRow(const std::vector<std::string>& cells, size_t columns) {
  size_t filled = 0, texts = 0;
  const std::string* first = nullptr;
  for (const std::string& cell : cells) {
    if (cell.empty()) continue;
    if (filled++ == 0) first = &cell;
    texts += cell.find_first_not_of("0123456789.,/- ") != std::string::npos;
    if (texts > 1 && filled * 3 > columns) return false;
  }
  if (filled == 1 && CountsRows(*first)) return true;
  // Sum is a family name, too.
  return first != nullptr && (texts == 1 || filled * 3 <= columns) && BeginsWithTotal(*first);
}

bool IsLabelledCount(const std::vector<std::string>& cells, uint64_t rows_above) {
  const auto filled = std::ranges::count_if(cells, [](const std::string& cell) { return !cell.empty(); });
  if (filled > 2) return false;
  std::string label = absl::StrJoin(cells, " ");
  absl::StripAsciiWhitespace(&label);
  const size_t digits = label.find_first_of("0123456789");
  if (digits == std::string::npos || label.find_first_not_of("0123456789", digits) != std::string::npos)
    return false;
  const std::string count = label.substr(digits);
  label.resize(digits);
  const bool stands_apart = label.ends_with(' ');
  absl::StripAsciiWhitespace(&label);
  return !HasNoWord(label) && (label.ends_with(':') || (stands_apart && count == std::to_string(rows_above)));
}

}  // namespace symbolon::office
