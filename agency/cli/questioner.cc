#include "cli/questioner.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_replace.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <iostream>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "cli/console.h"
#include "cli/menu.h"
#include "cli/plain_words.h"
#include "identity/catalogue/catalogue.h"
#include "tables/mapping.h"
#include "tables/proposal/column_choices.h"
#include "tables/proposal/column_review.h"
#include "tables/proposal/evident_answers.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/question.h"
#include "tables/proposal/table_sample.h"
#include "tables/text/stay_length.h"
#include "tables/text/text_decoder.h"

namespace symbolon::cli {
namespace {

using QuestionKind = office::Question::Kind;
using ColumnState = office::ReviewedColumn::State;

constexpr std::string_view kInAllRows = "all:";

std::string AnswerSentence(const identity::RecordType& type, const office::Question& question) {
  using enum office::Question::Kind;
  const std::string answer = AnswerInWords(type, question, question.answer);
  switch (question.kind) {
    case kUnused:
      return "No unused column says whether a record is valid.";
    case kEncoding:
      return fmt::format("The file is {}.{}", question.answer,
                         question.text.empty() ? "" : fmt::format(" It has \"{}\".", question.text));
    case kType:
      return fmt::format("The records are of type {}.", absl::StrReplaceAll(question.answer, {{"_", " "}}));
    case kAttribute:
      if (answer.starts_with(kInAllRows))
        return fmt::format("{}, in all rows: {}", AttributeInWords(question.text),
                           ConstantInWords(type, question.text, answer.substr(kInAllRows.size())));
      if (answer != "none") return fmt::format("{}: {}", AttributeInWords(question.text), answer);
      return question.text.ends_with("given_name")
                 ? "The names are whole names."
                 : "The table lacks this: " + AttributeInWords(question.text);
    case kDate:
      return fmt::format("The dates in \"{}\" are written {}.", question.column, answer);
    case kSex:
    case kStatus:
    case kValue:
      return fmt::format("\"{}\" in \"{}\" means {}.", question.text, question.column, answer);
    default:
      if (question.kind == kJoin && answer == "all")
        return fmt::format("The columns {} belong together.", question.column);
      if (question.kind == kNone && answer == "yes")
        return fmt::format("\"{}\" in \"{}\" means that there is no value.", question.text, question.column);
      return fmt::format("{} Answer: {}", question.Sentence(/*with_values=*/false), answer);
  }
}

// The type comes first, also if nobody was asked for it.
std::vector<office::Question> ChangeableAnswers(const office::Proposal& proposal,
                                                const office::ColumnReview& review) {
  std::vector<office::Question> all = {
      {.kind = QuestionKind::kType, .id = "type", .answer = std::string(proposal.type->name), .open = false}};
  for (const std::string& type : review.types) all.front().choices.push_back({type});
  for (const office::Question& question : proposal.questions) {
    const bool is_about_columns =
        question.kind == QuestionKind::kUnused ||
        (question.kind == QuestionKind::kAttribute && !question.answer.starts_with(kInAllRows));
    if (!question.open && question.kind != QuestionKind::kType && !is_about_columns) all.push_back(question);
  }
  return all;
}

std::optional<std::string> TypedValue(const identity::Slot& slot, const std::string& typed) {
  if (office::HoldsCountry(slot)) {
    if (std::optional<std::string> code = office::TypedCountry(typed)) return code;
  }
  // A number alone would be that of a choice.
  if (const auto stay = slot.name == "stay_days" ? office::ReadStay(typed) : std::nullopt)
    return std::to_string(stay->days);
  const identity::Canonical<Bytes> value = office::ValueOfSlot(slot, typed);
  return value.ok() ? std::optional(*value) : std::nullopt;
}

// Countries and provinces are too many for a list. `prefix` begins each answer.
void OfferTypedValue(const identity::Slot& slot, const office::ReviewedProposal& table,
                     const std::string& prefix, Menu& menu) {
  const std::string& own = table.review.country;
  const bool is_country = office::HoldsCountry(slot);
  if (is_country && !own.empty() && std::ranges::count(menu.items, prefix + own, &Menu::Item::answer) == 0)
    menu.items.insert(menu.items.begin(), {prefix + own, ValueInWords(*table.proposal.type, slot.name, own)});
  menu.takes_also = is_country                                       ? "a country's name or code"
                    : slot.type == identity::ValueType::kSubdivision ? "its code of ISO 3166-2, such as KE-30"
                                                                     : "the value";
  menu.read_other = [&slot, prefix](const std::string& typed) {
    const std::optional<std::string> value = TypedValue(slot, typed);
    return value ? std::optional(prefix + *value) : std::nullopt;
  };
}

// An encoding in which the cells have bad bytes is hardly the right one.
void OfferEncodings(Menu& menu) {
  for (Menu::Item& item : menu.items) item.is_shown = !item.remark.contains(office::kReplacementCharacter);
  menu.takes_also = "the name of an encoding";
  menu.read_other = [](const std::string& typed) {
    return office::TextDecoder::Knows(typed) ? std::optional(typed) : std::nullopt;
  };
}

std::string SentenceForPerson(const office::Question& question) {
  if (question.kind == QuestionKind::kValue)
    return fmt::format("What does \"{}\" in \"{}\" mean?", question.text, question.column);
  if (question.kind == QuestionKind::kType && question.text.empty())
    return "Which type of record does the table have?";
  return question.Sentence(/*with_values=*/true);
}

}  // namespace

std::optional<office::PersonsAnswers> Questioner::Ask(const office::ReviewedProposal& table) {
  return std::cin && AskNext(table) ? std::optional(said_) : std::nullopt;
}

std::optional<office::PersonsAnswers> Questioner::AskEncoding(const office::Question& question) {
  Menu menu{.question = SentenceForPerson(question), .enter_does = "stop"};
  for (const auto& [answer, reads] : question.choices) menu.items.push_back({answer, answer, reads});
  OfferEncodings(menu);
  const std::optional<std::string> answer = std::cin ? menu.Ask(console_) : std::nullopt;
  if (!answer) return std::nullopt;
  said_ = {};
  said_.answers[question.id] = *answer;
  return said_;
}

bool Questioner::AskNext(const office::ReviewedProposal& table) {
  using enum office::Question::Kind;
  if (mode_ == Mode::kOnlySource) return AskFirstOpen(table, {kSource});
  // The source tells which attributes are needed.
  if (AskFirstOpen(table, {kSheet, kEncoding}) || AskFirstOpen(table, {kType}) ||
      AskFirstOpen(table, {kSource, kHeading}))
    return true;
  if (table.review.asks_type) return false;
  if (const std::optional<std::string> typed = std::exchange(change_, std::nullopt);
      typed && AskWhetherRight(table, *typed))
    return true;
  const std::vector<office::ReviewedColumn>& columns = table.review.columns;
  if (const auto unknown = std::ranges::find(columns, ColumnState::kUnknown, &office::ReviewedColumn::state);
      unknown != columns.end())
    return AskColumn(table, *unknown);
  if (table.review.HasOpenColumn()) {
    // A guess that is open again contradicts another, so only the person can settle it.
    const auto is_said = [&](const std::string& one) { return std::ranges::count(said_.columns, one) > 0; };
    if (mode_ == Mode::kPropose || std::ranges::all_of(table.review.confirmation, is_said))
      return AskWhetherRight(table, "");
    // The last question before publishing shows these guesses, and its answer confirms them.
    said_.columns.insert(said_.columns.end(), table.review.confirmation.begin(),
                         table.review.confirmation.end());
    return true;
  }
  return AskFirstOpen(table, {kAttribute}) ||
         AskFirstOpen(table, {kDate, kSex, kNone, kJoin, kStatus, kZone, kValue, kEstimated, kTitles, kUnit});
}

bool Questioner::AskFirstOpen(const office::ReviewedProposal& table, const std::set<QuestionKind>& kinds) {
  for (const office::Question& question : table.proposal.questions) {
    if (!std::cin || !question.open || !kinds.contains(question.kind) || postponed_.contains(question.id))
      continue;
    if (AskQuestion(table, question)) return true;
    postponed_.insert(question.id);
  }
  return false;
}

bool Questioner::AskQuestion(const office::ReviewedProposal& table, const office::Question& question,
                             const std::string& typed) {
  if (question.kind == QuestionKind::kAttribute) return AskForMissing(table, question);
  const identity::RecordType& type = *table.proposal.type;
  // A hasty Enter must not publish deaths as births, a day as the month, or a cancelled row as valid.
  const bool has_default = mode_ != Mode::kPropose && !question.answer.empty() &&
                           question.kind != QuestionKind::kType && question.kind != QuestionKind::kDate &&
                           question.kind != QuestionKind::kStatus;
  Menu menu{.question = SentenceForPerson(question),
            .enter_does = has_default ? "take the guess" : "decide later",
            .on_enter = has_default ? std::optional(question.answer) : std::nullopt};
  // Without these nothing can be published or saved, so all other answers would be lost.
  if (mode_ == Mode::kPublish && !has_default &&
      (question.kind == QuestionKind::kSource || question.kind == QuestionKind::kDate))
    menu.enter_does = {};
  for (const auto& [answer, reads] : question.choices) {
    const bool is_guess = answer == question.answer && question.kind != QuestionKind::kType;
    menu.items.push_back({answer, AnswerInWords(type, question, answer),
                          !is_guess ? reads : reads + (reads.empty() ? "" : "   ") + "(the guess)"});
  }
  const identity::Slot* const slot = question.kind == QuestionKind::kValue
                                         ? identity::FindSlot(type, office::AttributeOfWord(question))
                                         : nullptr;
  if (slot != nullptr && slot->enum_values.empty()) OfferTypedValue(*slot, table, "", menu);
  if (question.kind == QuestionKind::kEncoding) OfferEncodings(menu);
  const std::optional<std::string> answer = menu.Ask(console_, typed);
  if (!answer) return false;
  // The columns have other names then.
  if (question.kind == QuestionKind::kSheet || question.kind == QuestionKind::kEncoding) said_ = {};
  // Each type has its own sources and attributes.
  if (question.kind == QuestionKind::kType && *answer != type.name)
    std::erase_if(said_.answers, [](const auto& one) {
      return one.first == "source" || one.first.starts_with("attribute:");
    });
  said_.answers[question.id] = *answer;
  return true;
}

bool Questioner::AskColumn(const office::ReviewedProposal& table, const office::ReviewedColumn& column,
                           const std::string& typed) {
  Menu menu{.question = fmt::format("What does the column \"{}\" hold?   {}", column.name,
                                    fmt::join(column.samples, " · "))};
  for (const office::ColumnChoice& choice : column.choices) {
    menu.items.push_back({.answer = choice.answer,
                          .label = ChoiceInWords(*table.proposal.type, choice),
                          .is_shown = choice.fits});
  }
  if (column.state != ColumnState::kUnknown) {
    menu.enter_does = "leave it as it is";
  } else if (!column.may_be_status) {
    menu.enter_does = "leave it out";
    menu.on_enter = column.reading.answer;
  }
  const std::optional<std::string> answer = menu.Ask(console_, typed);
  if (!answer) return false;
  TakeChoice(table, column.name, *std::ranges::find(column.choices, *answer, &office::ColumnChoice::answer));
  return true;
}

void Questioner::TakeChoice(const office::ReviewedProposal& table, const std::string& column,
                            const office::ColumnChoice& choice) {
  if (!table.review.HasOpenColumn())
    said_.columns.insert(said_.columns.end(), table.review.confirmation.begin(),
                         table.review.confirmation.end());
  said_.columns.push_back(choice.answer);
  for (const office::Question& question : table.proposal.questions) {
    if (question.column == column || question.id == "join:" + choice.reading) {
      said_.answers.erase(question.id);
      postponed_.erase(question.id);
    }
  }
  said_.answers.erase("attribute:" + choice.reading);
}

bool Questioner::AskWhetherRight(const office::ReviewedProposal& table, std::string typed) {
  const std::vector<office::ReviewedColumn>& columns = table.review.columns;
  const std::vector<office::Question> answers = ChangeableAnswers(table.proposal, table.review);
  if (typed.empty()) {
    for (const std::string& line : OverviewOf(table.proposal, table.review)) console_.Note(line);
  }
  for (;; typed.clear()) {
    if (typed.empty()) {
      console_.Note(
          "Is this right? Press Enter if it is. To change a line, type its number, or its number and a "
          "choice, as in \"2 date of birth\":");
      const std::optional<std::string> line = ReadTypedLine();
      if (!line) return false;
      if (line->empty() || *line == "yes") break;
      typed = *line;
    }
    const size_t space = std::min(typed.find(' '), typed.size());
    size_t number = 0;
    if (!absl::SimpleAtoi(typed.substr(0, space), &number) || number == 0 ||
        number > columns.size() + answers.size()) {
      console_.Note("No line has that number.");
    } else if (number <= columns.size()
                   ? AskColumn(table, columns[number - 1], typed.substr(space))
                   : AskQuestion(table, answers[number - columns.size() - 1], typed.substr(space))) {
      return true;
    }
  }
  // An unknown column is never left out unasked.
  const size_t before = said_.columns.size();
  for (const office::ReviewedColumn& column : columns) {
    if (column.state == ColumnState::kGuessed) said_.columns.push_back(column.reading.answer);
  }
  return said_.columns.size() > before;
}

bool Questioner::AskForMissing(const office::ReviewedProposal& table, const office::Question& question) {
  const identity::RecordType& type = *table.proposal.type;
  const identity::Slot& slot = *identity::FindSlot(type, question.text);
  const std::vector<office::ReviewedColumn>& columns = table.review.columns;
  Menu menu{
      .question = fmt::format("No column is read as \"{}\". Where is it?{}", AttributeInWords(slot.name),
                              question.Offers("none") || !slot.enum_values.empty()
                                  ? ""
                                  : " Every record needs it, so a table without it must be exported again."),
      .enter_does = "decide later"};
  for (const office::ReviewedColumn& column : columns) {
    menu.items.push_back(
        {"column:" + column.name, column.name, fmt::format("{}", fmt::join(column.samples, " · "))});
  }
  for (const auto& [answer, reads] : question.choices) {
    if (answer == "none") menu.items.push_back({answer, "Not in the table"});
    if (answer.starts_with("same:"))
      menu.items.push_back({answer, fmt::format("The same day as \"{}\"", reads)});
    if (answer.starts_with(kInAllRows))
      menu.items.push_back(
          {answer, "In all rows: " + ConstantInWords(type, slot.name, answer.substr(kInAllRows.size()))});
  }
  if (slot.type == identity::ValueType::kCountry || slot.type == identity::ValueType::kCode ||
      slot.name == "stay_days") {
    OfferTypedValue(slot, table, std::string(kInAllRows), menu);
    menu.takes_also +=
        slot.name == "stay_days" ? " that all rows have, as in \"30 days\"" : " that all rows have";
  }
  const std::optional<std::string> answer = menu.Ask(console_);
  if (!answer) return false;
  if (answer->starts_with("column:")) {
    const std::string column = answer->substr(answer->find(':') + 1);
    TakeChoice(table, column, office::PlainChoice(column, slot.name, table.proposal));
  } else {
    said_.answers[question.id] = *answer;
  }
  return true;
}

std::vector<std::string> OverviewOf(const office::Proposal& proposal, const office::ColumnReview& review) {
  const identity::RecordType& type = *proposal.type;
  std::vector<std::string> lines = {"The table is read as follows:"};
  for (const office::ReviewedColumn& column : review.columns) {
    lines.push_back(fmt::format("  {:>2}. {:<28} {:<26} {}{}", lines.size(), column.name,
                                column.samples.empty() ? "" : column.samples.front(),
                                ChoiceInWords(type, column.reading),
                                column.state == ColumnState::kGuessed ? "   (a guess)" : ""));
  }
  for (const office::Question& question : ChangeableAnswers(proposal, review))
    lines.push_back(fmt::format("  {:>2}. {}", lines.size(), AnswerSentence(type, question)));
  return lines;
}

std::vector<std::string> EvidentGuesses(const office::Proposal& proposal,
                                        const office::ColumnReview& review) {
  std::vector<std::string> guesses;
  guesses.reserve(review.evident.size() + review.without_provinces.size());
  for (const office::Question& question : review.evident)
    guesses.push_back(AnswerSentence(*proposal.type, question));
  for (const std::string& column : review.without_provinces)
    guesses.push_back(fmt::format("\"{}\" has no provinces with an ISO code, so it is not used.", column));
  return guesses;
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
