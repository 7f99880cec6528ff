#include "cli/doubts.h"

#include <fmt/format.h>

#include <algorithm>

#include "cli/menu.h"

namespace symbolon::cli {
namespace {

Menu MenuOfDoubt(const office::DoubtQuestion& doubt) {
  Menu menu{.question = "What should happen to these rows?", .enter_does = "decide later"};
  for (Menu::Item item :
       {Menu::Item{"real", "real", "publish them as they stand"},
        {"none", "none", "the text means that there is no value; publish them without it"},
        {"leave_out", "leave out", "publish neither these rows nor later ones like them"}}) {
    if (std::ranges::count(doubt.answers, item.answer) > 0) menu.items.push_back(std::move(item));
  }
  return menu;
}

}  // namespace

std::vector<std::string> ExampleLinesOf(const office::DoubtQuestion& doubt) {
  std::vector<std::string> lines;
  if (!doubt.examples) return lines;
  for (const auto& [line, whose, value, rows] : *doubt.examples) {
    lines.push_back(fmt::format("line {}, {}{}{}", line, whose,
                                value.empty() ? "" : fmt::format(": \"{}\"", value),
                                rows > 1 ? fmt::format(" (in {} rows)", rows) : ""));
  }
  if (doubt.texts > lines.size() && !lines.empty())
    lines.push_back(fmt::format("and {} more texts", doubt.texts - lines.size()));
  return lines;
}

std::vector<app::AnswerToDoubt> DoubtQuestioner::Ask(const std::vector<office::DoubtQuestion>& doubts) {
  std::vector<app::AnswerToDoubt> answers;
  for (const office::DoubtQuestion& doubt : doubts) {
    if (!asked_.emplace(doubt.column, doubt.reason).second) continue;
    console_.Note("");
    console_.Note(doubt.Headline() + " " + doubt.sentence);
    for (const std::string& line : ExampleLinesOf(doubt)) console_.Note("  " + line);
    if (std::optional<std::string> answer = MenuOfDoubt(doubt).Ask(console_))
      answers.push_back({doubt.column, doubt.reason, *std::move(answer)});
  }
  return answers;
}

}  // namespace symbolon::cli
