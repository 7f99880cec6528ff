#include <algorithm>
#include <set>

#include "base/status_macros.h"
#include "identity/canonical/country.h"
#include "tables/proposal/proposal_steps.h"
#include "tables/spoilt_cell.h"
#include "tables/text/written_date.h"
#include "tables/value_doubts.h"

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
  return MeaningOf(column.name).what == "sex" && TranslateCells({{text, 1}}, sex, "", {}, sure)[text] == "X";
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

// Whether the text, if it is published, holds its row as a word for "none". A doubt sees a name only after its parts are joined.
bool IsDoubtedAsNone(const std::string& text, const ProposedField& field) {
  const bool is_name = field.slot->type == identity::ValueType::kName;
  return (is_name || field.slot->type == identity::ValueType::kText) && field.columns.size() == 1 &&
         DoubtOfWords(text, *field.slot) == identity::RejectCode::kLooksLikeNone;
}

// A relative's name is not meant.
bool IsOwnName(const identity::Slot& slot) {
  const std::string_view name =
      slot.name.starts_with("party_") ? slot.name.substr(sizeof "party_1") : slot.name;
  return name == "family_name" || name == "given_name";
}

// The first and last days of a program's calendar are in nobody's life.
bool IsEndOfTime(const std::string& text) {
  return std::ranges::any_of(std::initializer_list<const char*>{"0001", "1753", "9999"},
                             [&](const char* year) { return text.size() >= 8 && text.contains(year); });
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
  constexpr size_t kMostWordsAsked = 5;
  std::set<std::string> asked;
  for (const std::string& text : field.placeholders) {
    if (const identity::Canonical<Bytes> date = reading->Read(text); date.ok()) asked.insert(*date);
  }
  for (const auto& [text, rows] : column->values) {
    const identity::Canonical<Bytes> date = reading->Read(text);
    const bool is_expiry = field.slot->name == "expiry_date";
    if (is_expiry && SaysNoEnd(text)) continue;
    // An unknown word, zeros, or a year that nobody will see, may be one more way to write "no end".
    const bool is_no_day = text.find_first_of("123456789") == std::string::npos
                               ? !date.ok() || text.starts_with('0')
                               : !date.ok() && date.reject() == identity::RejectCode::kYearOutOfRange;
    const bool may_be_no_end = is_expiry && is_no_day && !IsNone(text) && asked.size() < kMostWordsAsked &&
                               asked.insert(text).second;
    const bool is_stand_in =
        may_be_no_end || (date.ok() ? IsStandInDate(*date) && asked.insert(*date).second : IsEndOfTime(text));
    if (!is_stand_in || WasSaidToBeNone(field, text, proposal)) continue;
    Question question = NoneQuestion(column->name, text, false);
    question.is_left_to_doubt = date.ok() && IsStandInDate(*date);
    RETURN_IF_ERROR(question.Take(options.answers));
    if (question.answer == "yes") field.placeholders.push_back(text);
    proposal.Ask(std::move(question), field);
  }
  return absl::OkStatus();
}

// The text that far more people have than any other, in a column where most differ. A person's own number is nobody else's.
std::optional<std::string> SharedText(const SampleColumn& column, const ProposedField& field,
                                      const Proposal& proposal) {
  constexpr size_t kFew = 5, kTimesAsOften = 5;
  std::vector<std::pair<std::string, size_t>> texts = column.values;
  std::erase_if(texts, [](const auto& value) { return IsNone(value.first); });
  std::ranges::stable_sort(texts, std::greater(), [](const auto& value) { return value.second; });
  if (texts.empty()) return std::nullopt;
  const auto& [text, rows] = texts.front();
  const bool is_own_number = field.slot->name == "personal_number" &&
                             (proposal.type->name == "birth" || proposal.type->name == "death");
  const bool stands_out = texts.size() > kFew && rows >= kTimesAsOften * texts[1].second &&
                          (texts.size() - 1) * 2 > column.filled - rows;
  const bool is_most = is_own_number && rows > 1 && (rows > 2 || rows * 2 > column.filled);
  return stands_out || is_most ? std::optional(text) : std::nullopt;
}

// A parent's family name that several rows also have as the given name, or that they have without one where others have both.
std::optional<std::string> WordForBothNames(const ProposedField& field, const Proposal& proposal) {
  const std::string_view name = field.slot->name;
  if (!name.starts_with("father_") && !name.starts_with("mother_")) return std::nullopt;
  std::vector<size_t> at;
  for (const char* const part : {"family_name", "given_name"}) {
    const identity::Slot* const slot =
        identity::FindSlot(*proposal.type, std::string(name.substr(0, name.find('_') + 1)) + part);
    const ProposedField* const one = slot == nullptr ? nullptr : proposal.FieldFor(*slot);
    const SampleColumn* const column = one == nullptr ? nullptr : proposal.OnlyColumnOf(*one);
    if (column == nullptr) return std::nullopt;
    at.push_back(column - proposal.table.columns.data());
  }
  std::map<std::string, size_t> counts;
  size_t whole = 0;
  for (const std::vector<std::string>& row : proposal.table.rows) {
    const std::string &family = row[at[0]], &given = row[at[1]];
    if (family.empty() || IsNone(family)) continue;
    family == given || (given.empty() && name.ends_with("family_name")) ? ++counts[family] : ++whole;
  }
  const auto most = std::ranges::max_element(counts, {}, [](const auto& one) { return one.second; });
  constexpr size_t kRarest = 50;
  if (most == counts.end() || most->second < 2 || whole == 0 || most->second * kRarest < whole)
    return std::nullopt;
  return most->first;
}

absl::Status AskAboutSharedValues(const ProposalOptions& options, ProposedField& field, Proposal& proposal) {
  constexpr size_t kMostAsked = 5;
  const SampleColumn* const column = proposal.OnlyColumnOf(field);
  const bool is_number =
      field.slot->type == identity::ValueType::kNumber && field.slot->number != proposal.type->key_slot;
  const std::string_view name = field.slot->name;
  const bool is_personal = field.slot->type == identity::ValueType::kBirthDate ||
                           name.ends_with("given_name") || name.ends_with("ther_family_name");
  if (column == nullptr || (!is_number && !is_personal)) return absl::OkStatus();
  std::map<std::string, bool> guesses;
  if (const auto shared = SharedText(*column, field, proposal);
      shared && !(field.is_remembered && options.before_is_answered))
    guesses[*shared] = false;
  if (const auto word = WordForBothNames(field, proposal);
      word && !(field.is_remembered && options.before_is_answered))
    guesses[*word] = false;
  for (const auto& [text, rows] : column->values) {
    if (is_number && IsStandInNumber(text) && guesses.size() < kMostAsked) guesses[text] = true;
  }
  for (const auto& [text, guess] : guesses) {
    Question question = NoneQuestion(column->name, text, guess);
    question.is_left_to_doubt = !guess && IsDoubtedAsNone(text, field);
    if (WasSaidToBeNone(field, text, proposal) ||
        std::ranges::count(proposal.questions, question.id, &Question::id) > 0)
      continue;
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
    const size_t asked_before = questions.size();
    for (const auto& [text, rows] : table.columns[i].values) {
      if (!IsPerhapsNone(text) || IsNone(text) || IsWordForSexX(text, table.columns[i])) continue;
      Question& question = questions.emplace_back(
          NoneQuestion(table.columns[i].name, text,
                       !IsWrittenAsName(text) && !IsAmongCountryCodes(text, table.columns[i])));
      question.is_left_to_doubt = text == "NA" && question.answer == "no";
      RETURN_IF_ERROR(question.Take(answers));
      if (question.answer == "no") continue;
      for (std::vector<std::string>& row : table.rows) {
        if (row[i] == text) row[i].clear();
      }
    }
    if (questions.size() > asked_before) table.CountValues(i);
  }
  return questions;
}

std::vector<std::string> PlaceholdersOf(const Proposal& proposal) {
  std::set<std::string> found = {"-", "N/A", "n/a"};
  for (const SampleColumn& column : proposal.table.columns) {
    if (proposal.FieldOf(column.name) == nullptr) continue;
    for (const auto& [text, rows] : column.values) {
      if (!WhySpoilt(text, CellKind::kText, CellContent::kText) && IsNone(text)) found.insert(text);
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
    Question asked = question;
    // Without this name, the person's other one would be attested as their only name. So a guess is not enough.
    if (question.open && IsOwnName(*asker->slot) && IsDoubtedAsNone(question.text, *asker)) {
      asked.answer = "no";
      std::erase(asker->placeholders, question.text);
    }
    asked.is_left_to_doubt |= asked.answer == "no" && IsDoubtedAsNone(question.text, *asker);
    proposal.Ask(std::move(asked), *asker);
  }
  for (ProposedField& field : proposal.fields) {
    RETURN_IF_ERROR(AskAboutStandInDates(options, field, proposal));
    RETURN_IF_ERROR(AskAboutSharedValues(options, field, proposal));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
