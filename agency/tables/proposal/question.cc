#include "tables/proposal/question.h"

#include <absl/strings/str_split.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace symbolon::office {
namespace {

constexpr std::string_view kQuestionKinds[] = {"sheet", "encoding",  "date",   "sex",       "none",
                                               "join",  "type",      "unused", "status",    "heading",
                                               "zone",  "attribute", "value",  "estimated", "titles",
                                               "unit",  "source",    "column", "state",     "nationality"};

}  // namespace

absl::Status AddAnswer(const std::string& said, Answers& answers) {
  const std::string kind = said.substr(0, said.find_first_of(":="));
  // Names of sheets and columns can have '=', and so can texts. No question has them on both sides.
  const size_t end = kind == "sheet" || kind == "unused" || kind == "join" || kind == "column" ||
                             kind == "attribute" || kind == "source"
                         ? said.find('=')
                         : said.rfind('=');
  if (end == std::string::npos || std::ranges::find(kQuestionKinds, kind) == std::end(kQuestionKinds)) {
    return absl::InvalidArgumentError(
        "write --answer \"QUESTION=ANSWER\" as the question shows it, such as \"encoding=windows-1250\"");
  }
  std::string& answer = answers[said.substr(0, end)];
  answer = (kind == "unused" && !answer.empty() ? answer + "\n" : "") + said.substr(end + 1);
  return absl::OkStatus();
}

std::vector<std::string> AnswersTo(const std::string& id, const Answers& answers) {
  const auto said = answers.find(id);
  if (said == answers.end()) return {};
  if (id != "unused") return {said->second};
  return absl::StrSplit(said->second, '\n');
}

absl::Status Question::Take(const Answers& answers) {
  const auto said = answers.find(id);
  if (said == answers.end()) return absl::OkStatus();
  for (const std::string& one : AnswersTo(id, answers)) {
    if (Offers(one)) continue;
    std::vector<std::string> all;
    std::ranges::transform(choices, std::back_inserter(all), &Choice::answer);
    return absl::InvalidArgumentError(
        fmt::format("the answer to \"{}\" must be one of: {}", id, fmt::join(all, "; ")));
  }
  answer = said->second;
  open = false;
  return absl::OkStatus();
}

bool Question::Offers(std::string_view choice) const {
  return std::ranges::count(choices, choice, &Choice::answer) > 0;
}

std::string_view Question::kind_name() const {
  return kQuestionKinds[static_cast<size_t>(kind)];
}

std::string Question::Sentence(bool with_values) const {
  const auto guess = std::ranges::find(choices, answer, &Choice::answer);
  const std::string reads = with_values && guess != choices.end() ? guess->reads : "";
  switch (kind) {
    case Kind::kSheet:
      return "Which sheet has the records?";
    case Kind::kEncoding:
      if (answer.empty()) return "The file is not UTF-8. Which encoding spells its texts rightly?";
      return "Which encoding does the file have?" +
             (reads.empty() ? "" : fmt::format(" With {} it has \"{}\".", answer, reads));
    case Kind::kDate:
      return fmt::format("How are the dates in \"{}\" written?", column) +
             (reads.empty() ? "" : fmt::format(" With {}, \"{}\" is {}.", answer, text, reads));
    case Kind::kSex:
      return fmt::format("Which sex is \"{}\" in \"{}\"?", text, column);
    case Kind::kNone:
      return fmt::format("Does \"{}\" in \"{}\" mean that there is no value?", text, column);
    case Kind::kAttribute:
      if (text == "expiry_date")
        return "Which column has expiry_date? For a visa, that is its own last day, and not its passport's.";
      if (text == "registration_date" && open && !answer.empty())
        return fmt::format(
            "Which column has registration_date? \"{}\" has dates, but its heading does not say so.", answer);
      return fmt::format("Which column has {}?", text) +
             (text.ends_with("country") || text.ends_with("state") || text.ends_with("code")
                  ? " If all rows have the same code, answer all:CODE."
                  : "");
    case Kind::kValue:
      return fmt::format("Which code does \"{}\" in \"{}\" stand for?", text, column) +
             (choices.size() == 1 ? " Answer with that of ISO 3166, or call the text wrong." : "");
    case Kind::kJoin:
      if (!Offers("all"))
        return fmt::format(
            "The columns {} have one name in two spellings, or a name and a former one. Which is the "
            "registered one?",
            column);
      return fmt::format("Do the columns {} belong together?", column) +
             (reads.empty() ? "" : fmt::format(" With {} a value is \"{}\".", answer, reads));
    case Kind::kType:
      if (!text.empty())
        return fmt::format(
            "Which type of record does the table have? Its columns fit {} best, which your agency may not "
            "issue.",
            text);
      return fmt::format("Which type of record does the table have? Its columns do not prove that it is {}.",
                         answer);
    case Kind::kUnused:
      return fmt::format(
          "Does one of these columns say whether a record is valid, or give the date of the event: {}?",
          column);
    case Kind::kStatus:
      return fmt::format("Which status is {} in \"{}\"?",
                         text.empty()  ? "an empty cell"
                         : text == "*" ? "any text"
                                       : fmt::format("\"{}\"", text),
                         column);
    case Kind::kHeading:
      return fmt::format("Whose are the columns below \"{}\": {}?", text, column);
    case Kind::kZone:
      return fmt::format("Are the times in \"{}\" your midnight, written in UTC?", column) +
             (reads.empty() ? "" : fmt::format(" With {}, \"{}\" is {}.", answer, text, reads));
    case Kind::kEstimated:
      return fmt::format("Does \"{}\" in \"{}\" mean that the date is estimated?", text, column);
    case Kind::kTitles:
      if (Offers("refuse"))
        return fmt::format(
            "Some names in {} have a sign that no name has, such as * or /. Shall their rows be refused, or "
            "the names be kept as they are written?",
            column);
      return fmt::format(
          "Some names in {} have a title or a remark, such as Miss or Late. Shall those be removed?", column);
    case Kind::kUnit:
      return fmt::format("In which unit does \"{}\" give the stay?", column);
    case Kind::kSource:
      return "Does this table come from the same register or list as an earlier one (same), from another "
             "register (new), or from "
             "another list that only reports statuses, such as the police's (statuses)? Only the same source "
             "can lift the earlier "
             "table's suspensions.";
    case Kind::kColumn:
      if (text == "expiry") return fmt::format("Which column of {} has the passports' expiry dates?", column);
      return text == "number"
                 ? fmt::format("Which column of {} has the passport numbers?", column)
                 : fmt::format(
                       "Which column of {} tells the issuing states, or which state has issued all "
                       "passports? A nationality need not be the issuing state.",
                       column);
    case Kind::kState:
      return fmt::format("Which state is \"{}\"?", text);
    case Kind::kNationality:
      return "Some passports have no issuing state. Shall the state of the nationality be asked?";
  }
  return "";
}

}  // namespace symbolon::office
