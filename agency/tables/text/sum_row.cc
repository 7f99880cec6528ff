#include "tables/text/sum_row.h"

#include <algorithm>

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
  }
  if (filled == 1 && CountsRows(*first)) return true;
  // Sum is a family name, too.
  return first != nullptr && (texts == 1 || filled * 3 <= columns) && BeginsWithTotal(*first);
}

}  // namespace symbolon::office
