#include "cli/menu.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <iostream>
#include <optional>
#include <string>
#include <vector>

#include "cli/console.h"
#include "tables/text/vocabulary.h"

namespace symbolon::cli {
namespace {

// A label may be typed up to its comma, or by any words that no other label has.
std::optional<std::string> AnswerOfMenu(const Menu& menu, const std::string& typed) {
  if (size_t number = 0; absl::SimpleAtoi(typed, &number))
    return number > 0 && number <= menu.items.size() ? std::optional(menu.items[number - 1].answer)
                                                     : std::nullopt;
  const std::string words = office::Folded(typed);
  if (words.empty()) return std::nullopt;
  std::vector<std::string> partly;
  for (const Menu::Item& item : menu.items) {
    const std::string label = office::Folded(item.label);
    if (label == words || item.answer == typed ||
        office::Folded(item.label.substr(0, item.label.find(", or "))) == words)
      return item.answer;
    if (office::WithPhraseReplaced(label, words, "")) partly.push_back(item.answer);
  }
  // "Guinea" is a country of its own, although it is a part of "Papua New Guinea".
  if (menu.read_other) return menu.read_other(typed);
  return partly.size() == 1 ? std::optional(partly.front()) : std::nullopt;
}

void PrintMenuItems(const Console& console, const Menu& menu, bool are_shown) {
  for (size_t i = 0; i < menu.items.size(); ++i) {
    const Menu::Item& item = menu.items[i];
    if (item.is_shown == are_shown)
      console.Note(
          fmt::format("  {}. {}{}{}", i + 1, item.label, item.remark.empty() ? "" : "   ", item.remark));
  }
}

}  // namespace

std::optional<std::string> Menu::Ask(const Console& console, const std::string& typed) const {
  if (std::optional<std::string> answer = AnswerOfMenu(*this, typed)) return answer;
  console.Note(question);
  PrintMenuItems(console, *this, /*are_shown=*/true);
  const std::string how =
      fmt::format("Type a number{}{}{}:", takes_also.empty() ? "" : ", or " + takes_also,
                  std::ranges::all_of(items, &Item::is_shown) ? "" : ", or ? for more choices",
                  enter_does.empty() ? "" : ", or press Enter to " + enter_does);
  for (;;) {
    console.Note(how);
    const std::optional<std::string> line = ReadTypedLine();
    if (!line) return std::nullopt;
    if (line->empty() && !enter_does.empty()) return on_enter;
    if (std::optional<std::string> answer = AnswerOfMenu(*this, *line)) return answer;
    if (*line == "?") {
      PrintMenuItems(console, *this, /*are_shown=*/false);
    } else {
      console.Note(line->empty() ? "This question needs an answer." : "That is not one of the answers.");
    }
  }
}

std::optional<std::string> ReadTypedLine() {
  std::string line;
  if (!std::getline(std::cin, line)) return std::nullopt;
  absl::StripAsciiWhitespace(&line);
  return line;
}

}  // namespace symbolon::cli
