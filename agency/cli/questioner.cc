#include "cli/questioner.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <iostream>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/console.h"
#include "identity/catalogue/catalogue.h"
#include "tables/proposal/evident_answers.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/question.h"
#include "tables/proposal/table_sample.h"

namespace symbolon::cli {
namespace {

// Returns the answers whose numbers were typed, or nothing if one of them is not offered.
std::optional<std::vector<std::string>> ChosenAnswers(const office::Question& question,
                                                      const std::string& typed) {
  std::vector<std::string> answers;
  for (const auto word : absl::StrSplit(typed, absl::ByAnyChar(", \r"), absl::SkipEmpty())) {
    size_t number = 0;
    if (!absl::SimpleAtoi(word, &number) || number == 0 || number > question.choices.size())
      return std::nullopt;
    answers.push_back(question.choices[number - 1].answer);
  }
  if (answers.size() > 1 && question.kind != office::Question::Kind::kUnused) return std::nullopt;
  return answers;
}

std::string GuessSentence(const office::Question& question, const std::string& answer) {
  using enum office::Question::Kind;
  switch (question.kind) {
    case kUnused:
      return "No unused column says whether a record is valid.";
    case kType:
      return fmt::format("The records are of type {}.", answer);
    case kAttribute:
      return "The names are whole names.";
    case kJoin:
      return fmt::format("The columns {} belong together.", question.column);
    case kDate:
      return fmt::format("The dates in \"{}\" are written {}.", question.column, answer);
    default:
      return fmt::format("\"{}\" in \"{}\" means {}.", question.text, question.column,
                         question.kind == kNone ? "that there is no value" : answer);
  }
}

void PrintChoices(const Console& console, const office::Question& question) {
  const bool is_about_unused = question.kind == office::Question::Kind::kUnused;
  const bool offers_event = std::ranges::any_of(
      question.choices, [](const office::Question::Choice& one) { return one.answer.starts_with("event:"); });
  console.Note(
      is_about_unused
          ? fmt::format("Does a column say whether a record is valid or cancelled (status){}?",
                        offers_event ? ", or give the date of the birth, death or marriage (event)" : "")
          : question.Sentence(/*with_values=*/true));
  if (question.id == "attribute:family_name") console.Note("A column of whole names counts as that.");
  size_t number = 0;
  for (const auto& [answer, reads] : question.choices)
    console.Note(fmt::format("  {}. {}{}{}", ++number, answer, reads.empty() ? "" : "   " + reads,
                             answer == question.answer ? "   (the guess)" : ""));
}

}  // namespace

std::vector<std::string> Questioner::Ask(const office::Proposal& proposal, const office::Question& question) {
  const bool guesses = mode_ != Mode::kEverything;
  if (const auto evident = guesses ? office::EvidentAnswer(proposal, question) : std::nullopt) {
    guesses_.push_back(GuessSentence(question, *evident));
    return {*evident};
  }
  // A code of ISO 3166 cannot be chosen by a number, so that question is printed with the other open ones.
  const bool needs_code = question.kind == office::Question::Kind::kValue && question.choices.size() == 1;
  if (!std::cin || needs_code) return {};
  has_unknown_headings_ |= question.kind == office::Question::Kind::kAttribute;
  const office::Question shown = guesses ? office::WithPlausibleChoices(proposal, question) : question;
  PrintChoices(console_, shown);
  // A hasty Enter must not publish a cancelled row as valid.
  const bool is_about_status =
      shown.kind == office::Question::Kind::kUnused || shown.kind == office::Question::Kind::kStatus;
  const bool has_default = mode_ != Mode::kPropose && !shown.answer.empty() && !is_about_status;
  for (std::string typed;;) {
    console_.Note(
        fmt::format("Type {}, or press Enter to {}:",
                    shown.kind == office::Question::Kind::kUnused ? "each number that applies" : "a number",
                    has_default ? "take the guess" : "decide later"));
    if (!std::getline(std::cin, typed)) return {};
    if (auto answers = ChosenAnswers(shown, typed))
      return answers->empty() && has_default ? std::vector{shown.answer} : *std::move(answers);
    console_.Note("That is not one of the answers. Other columns can be added later.");
  }
}

// Headings in a language that the program does not know would otherwise leave a certificate half empty.
std::map<std::string, std::string> Questioner::Assign(const office::Proposal& proposal) {
  std::map<std::string, std::string> chosen;
  for (const std::string& column : office::ColumnsWithoutProvinces(proposal)) {
    if (mode_ == Mode::kEverything) break;
    guesses_.push_back(fmt::format("\"{}\" has no provinces with an ISO code, so it is not used.", column));
    chosen[column] = "";
  }
  if (mode_ != Mode::kEverything && !has_unknown_headings_) return chosen;
  std::vector<const office::SampleColumn*> unused = UnusedColumns(proposal);
  std::erase_if(unused, [](const office::SampleColumn* column) { return column->name.empty(); });
  if (unused.empty() || !std::cin) return chosen;
  console_.Note("These columns are not used:");
  for (size_t i = 0; i < unused.size(); ++i) console_.Note(fmt::format("  {}. {}", i + 1, unused[i]->name));
  std::vector<std::string_view> attributes;
  for (const identity::Slot& slot : proposal.type->slots) {
    if (slot.presence != identity::Presence::kDerived && slot.presence != identity::Presence::kReserved)
      attributes.push_back(slot.name);
  }
  console_.Note(
      fmt::format("A {} has these attributes: {}", proposal.type->name, fmt::join(attributes, ", ")));
  console_.Note("Two columns with parts of one name get the same attribute.");
  for (std::string typed;;) {
    console_.Note(fmt::format(
        "Type a column's number and its attribute, as in \"1 {}\", or press Enter to go on:", attributes[0]));
    if (!std::getline(std::cin, typed)) return chosen;
    const std::vector<std::string> words = absl::StrSplit(typed, absl::ByAnyChar(" =\r"), absl::SkipEmpty());
    if (words.empty()) return chosen;
    size_t number = 0;
    if (words.size() == 2 && absl::SimpleAtoi(words[0], &number) && number > 0 && number <= unused.size() &&
        std::ranges::count(attributes, words[1]) > 0) {
      chosen[unused[number - 1]->name] = words[1];
    } else {
      console_.Note("That is not a column's number with an attribute from the list.");
    }
  }
}

std::vector<const office::SampleColumn*> UnusedColumns(const office::Proposal& proposal) {
  std::vector<const office::SampleColumn*> unused;
  for (const office::SampleColumn& column : proposal.table.columns) {
    if (proposal.FieldOf(column.name) == nullptr && column.filled > 0 && !proposal.HasStatusIn(column.name))
      unused.push_back(&column);
  }
  return unused;
}

}  // namespace symbolon::cli
