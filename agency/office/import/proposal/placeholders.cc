#include <algorithm>
#include <set>

#include "base/status_macros.h"
#include "identity/canonical/country.h"
#include "office/import/proposal/proposal_steps.h"
#include "office/import/written_date.h"

namespace symbolon::office {
namespace {

// "Null" and "Na" are written as names are, and "NULL" and "NA" as programs write.
bool IsWrittenAsName(const std::string& text) {
  return text.size() > 1 && text[0] >= 'A' && text[0] <= 'Z' && !IsProgramsNone(text) &&
         std::all_of(text.begin() + 1, text.end(), [](char c) { return c >= 'a' && c <= 'z'; }) &&
         text.size() <= 4;
}

// "Unspecified" is a sex, and a father who is not known.
bool IsWordForSexX(const std::string& text, const SampleColumn& column) {
  const identity::Slot& sex = *identity::FindSlot(*identity::FindRecordType("birth"), "sex");
  bool sure = true;
  return MeaningOf(column.name).what == "sex" &&
         TranslateCells({.name = "", .values = {{text, 1}}}, sex, "", {}, sure)[text] == "X";
}

// NA is Namibia, and XXX a nationality that is not known.
bool IsAmongCountryCodes(const std::string& text, const SampleColumn& column) {
  const auto is_code = [&](const auto& value) {
    return value.first.size() == text.size() && identity::CanonicalCountry(value.first).ok();
  };
  const size_t codes = std::ranges::count_if(column.values, is_code);
  return identity::CanonicalCountry(text).ok() && codes > 1 && codes * 2 > column.values.size();
}

Question NoneQuestion(const std::string& column, const std::string& text, bool guess) {
  return {.kind = Question::Kind::kNone,
          .id = "none:" + column + ":" + text,
          .column = column,
          .text = text,
          .choices = {{"yes"}, {"no"}},
          .answer = guess ? "yes" : "no"};
}

// The first and last days of a program's calendar are in nobody's life.
bool IsEndOfTime(const std::string& text) {
  return std::ranges::any_of(
      std::initializer_list<const char*>{"0001", "1753", "9999"},
      [&](const char* year) { return text.size() >= 8 && text.find(year) != std::string::npos; });
}

bool WasSaidToBeNone(const ProposedField& field, const std::string& text, const Proposal& proposal) {
  return field.is_remembered &&
         std::ranges::count(field.placeholders, text) + std::ranges::count(proposal.placeholders, text) > 0;
}

absl::Status AskAboutStandInDates(const ProposalOptions& options, ProposedField& field, Proposal& proposal) {
  const SampleColumn* const column = proposal.OnlyColumnOf(field);
  const std::optional<DateReading> reading =
      DateReading::Named(DateReading{field.format, field.calendar}.Name());
  if (column == nullptr || !reading) return absl::OkStatus();
  std::set<std::string> asked;
  for (const std::string& text : field.placeholders) {
    if (const identity::Canonical<Bytes> date = reading->Read(text); date.ok()) asked.insert(*date);
  }
  for (const auto& [text, rows] : column->values) {
    const identity::Canonical<Bytes> date = reading->Read(text);
    const bool is_stand_in =
        date.ok() ? IsStandInDate(*date) && asked.insert(*date).second : IsEndOfTime(text);
    if (!is_stand_in || WasSaidToBeNone(field, text, proposal)) continue;
    Question question = NoneQuestion(column->name, text, false);
    RETURN_IF_ERROR(question.Take(options.answers));
    if (question.answer == "yes") field.placeholders.push_back(text);
    proposal.Ask(std::move(question), field);
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<std::vector<Question>> EmptyPlaceholders(const Answers& answers, TableSample& table) {
  std::vector<Question> questions;
  for (size_t i = 0; i < table.columns.size(); ++i) {
    for (const auto& [text, rows] : table.columns[i].values) {
      if (!IsPerhapsNone(text) || IsNone(text) || IsWordForSexX(text, table.columns[i])) continue;
      Question& question = questions.emplace_back(
          NoneQuestion(table.columns[i].name, text,
                       !IsWrittenAsName(text) && !IsAmongCountryCodes(text, table.columns[i])));
      RETURN_IF_ERROR(question.Take(answers));
      if (question.answer == "no") continue;
      for (std::vector<std::string>& row : table.rows) {
        if (row[i] == text) row[i].clear();
      }
    }
  }
  table.CountValues();
  return questions;
}

std::vector<std::string> PlaceholdersOf(const Proposal& proposal) {
  std::set<std::string> found = {"-", "N/A", "n/a"};
  for (const SampleColumn& column : proposal.table.columns) {
    if (proposal.FieldOf(column.name) == nullptr) continue;
    for (const auto& [text, rows] : column.values) {
      if (IsNone(text)) found.insert(text);
    }
  }
  return {found.begin(), found.end()};
}

absl::Status AskAboutPlaceholders(const std::vector<Question>& questions, const ProposalOptions& options,
                                  Proposal& proposal) {
  for (const Question& question : questions) {
    const bool is_none = question.answer == "yes";
    ProposedField* asker = nullptr;
    for (ProposedField& field : proposal.fields) {
      if (std::ranges::count(field.columns, question.column) == 0) continue;
      const bool is_settled = WasSaidToBeNone(field, question.text, proposal) && options.before_is_answered;
      // A word is no date and no number.
      const identity::ValueType type = field.slot->type;
      const bool is_evident =
          is_none && (HoldsDate(*field.slot) || type == identity::ValueType::kNumber ||
                      type == identity::ValueType::kInteger || type == identity::ValueType::kBytes);
      if (is_settled && question.open) continue;
      if (!is_evident) asker = &field;
      std::erase(field.placeholders, question.text);
      if (is_none) field.placeholders.push_back(question.text);
    }
    if (asker == nullptr) continue;
    std::erase(proposal.placeholders, question.text);
    proposal.Ask(question, *asker);
  }
  for (ProposedField& field : proposal.fields)
    RETURN_IF_ERROR(AskAboutStandInDates(options, field, proposal));
  return absl::OkStatus();
}

}  // namespace symbolon::office
