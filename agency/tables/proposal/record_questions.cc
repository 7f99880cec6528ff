// Questions about whole records: of which type they are, and whether they count.

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "identity/canonical/text.h"
#include "tables/proposal/column_changes.h"
#include "tables/proposal/proposal_steps.h"
#include "tables/proposal/spouses.h"
#include "tables/proposal/status_shape.h"

namespace symbolon::office {
namespace {

constexpr std::string_view kStatusAnswer = "status:", kEventAnswer = "event:";

// Empty if no answer names a column as that of the event.
std::string EventColumn(const Answers& answers) {
  std::string column;
  for (const std::string& answer : AnswersTo("unused", answers)) {
    if (answer.starts_with(kEventAnswer)) column = answer.substr(kEventAnswer.size());
  }
  return column;
}

const identity::Slot* EventOf(const identity::RecordType& type) {
  for (const std::string& name :
       {std::string(type.name) + "_date", std::string("granted_date"), std::string("issue_date")}) {
    if (const identity::Slot* const slot = identity::FindSlot(type, name)) return slot;
  }
  return nullptr;
}

bool IsAbout(const ColumnMeaning& meaning, std::string_view event) {
  return meaning.whose.empty() && meaning.what.contains(event);
}

bool IsUnused(const ColumnFacts& facts, const Proposal& proposal) {
  const std::string& name = facts.column->name;
  return !name.empty() && !facts.is_chosen && proposal.FieldOf(name) == nullptr && name != proposal.ef_sod &&
         !name.starts_with(kReasonsSign);
}

// By a column that only this type has. But every register has dates of birth, and infants die, too.
bool ProvesType(const std::vector<ColumnFacts>& columns, const Proposal& proposal) {
  const identity::RecordType& type = *proposal.type;
  const auto names = [&](std::string_view attribute) {
    return std::ranges::any_of(columns, [&](const ColumnFacts& facts) {
      const SlotGuess guess = SlotOf(facts, type);
      return guess.slot != nullptr && guess.slot->name == attribute && guess.sure &&
             facts.column->filled * 2 > proposal.table.rows.size();
    });
  };
  const auto has = [&](const char* attribute) {
    return proposal.FieldFor(*identity::FindSlot(type, attribute)) != nullptr;
  };
  if (type.name == "travel_document") return has("mrz");
  if (IsEvisa(type)) return names("visa_number") && names("valid_from");
  if (type.name == "protection_status") return has("status_kind") && has("individual_number");
  if (type.name == "identity_document") return names("document_number") && names("issue_date");
  if (type.name != "birth") return names(EventOf(type)->name);
  bool says_birth = IsAbout(MeaningOf(proposal.table.title), "birth") || names("birth_type");
  // A title or a column that is not understood may say "death".
  bool has_unknown = !proposal.table.title.empty() &&
                     std::ranges::all_of(proposal.table.columns,
                                         [](const SampleColumn& one) { return one.group.heading.empty(); });
  for (const ColumnFacts& facts : columns) {
    if (!facts.CertainMeaning().whose.empty()) continue;
    const bool is_full = facts.column->filled * 2 > proposal.table.rows.size();
    if (IsUnused(facts, proposal) && is_full &&
        (HasDates(facts) || IsAbout(facts.meaning, "death") || IsAbout(facts.meaning, "marriage")))
      return false;
    says_birth |= IsAbout(facts.meaning, "birth_registration");
    has_unknown |=
        IsUnused(facts, proposal) && is_full && !facts.meaning.sure && !facts.column->written.empty() &&
        !MayBeStatus(*facts.column, facts, proposal.table.rows.size()) && !IsCounter(*facts.column);
  }
  for (const std::string& word : std::vector<std::string>(absl::StrSplit(proposal.table.title, ' '))) {
    if (KnownStatus(word) > RowStatus::kValid) return false;
  }
  if (IsAbout(MeaningOf(proposal.table.title), "death") || (has_unknown && !says_birth)) return false;
  const auto is_birth = [](const ColumnFacts& facts) { return IsAbout(facts.meaning, "birth"); };
  return says_birth || (std::ranges::any_of(columns, is_birth) && AreRegisteredAsInfants(proposal));
}

// Tells whether something speaks against a guessed type, although ProvesType holds.
bool ContradictsType(const std::vector<ColumnFacts>& columns, const Proposal& proposal) {
  if (proposal.forbidden_type != nullptr) return true;
  if (IsEvisa(*proposal.type)) return ColumnOf("passport_number", columns, proposal) == nullptr;
  if (proposal.type->name != "identity_document") return false;
  // Every document has a number and a date of issue.
  return !HasCardNumbers(columns) || (ColumnOf("personal_number", columns, proposal) == nullptr &&
                                      ColumnOf("document_kind", columns, proposal) == nullptr);
}

absl::Status AskAboutType(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                          Proposal& proposal) {
  const bool is_guess = options.record_type.empty() && options.before == nullptr;
  const bool is_in_doubt = (is_guess && ContradictsType(columns, proposal)) ||
                           (!options.HasAccountedFor() && !ProvesType(columns, proposal));
  if (!is_in_doubt && !options.answers.contains("type")) return absl::OkStatus();
  Question question{
      .kind = Question::Kind::kType,
      .id = "type",
      .text = proposal.forbidden_type != nullptr ? std::string(proposal.forbidden_type->name) : "",
      .answer = std::string(proposal.type->name),
      .open = options.record_type.empty(),
      .is_required = true};
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    if (type == identity::FindRecordType(type->name) && (options.MayIssue(*type) || type == proposal.type))
      question.choices.push_back({std::string(type->name)});
  }
  if (question.open) RETURN_IF_ERROR(question.Take(options.answers));
  proposal.questions.push_back(std::move(question));
  return absl::OkStatus();
}

// An unknown word has no guess: "valid" may publish a draft, and "leave_out" keeps a used visa valid. Of a register's codes,
// such as 0 and 1, the most frequent is taken to be valid. So is an empty cell under a heading such as "Cancelled on".
std::optional<RowStatus> GuessStatus(const std::string& text, const CountedTexts& texts,
                                     const SampleColumn& column, const Proposal& proposal) {
  // A lost document may be found again.
  if (SaysCell(text, "is_lost")) return RowStatus::kSuspended;
  if (MeansNever(text) || (text.empty() && NamesCancellation(column.name))) return RowStatus::kValid;
  const bool is_letter =
      text.size() == 1 && absl::ascii_isalpha(text[0]) && !IsYes(text) && !SaysCell(text, "no");
  const bool is_code =
      is_letter || (!text.empty() && text.find_first_not_of("0123456789-/.: ") == std::string::npos);
  if (!is_code || IsEvisa(*proposal.type)) return KnownStatus(text);
  const auto usual = std::ranges::max_element(texts, {}, [](const auto& one) { return one.second; });
  return text == usual->first ? RowStatus::kValid : RowStatus::kLeaveOut;
}

absl::Status AskAboutStatuses(const SampleColumn& column, const ColumnFacts& facts,
                              const ProposalOptions& options, Proposal& proposal) {
  const CountedTexts texts = StatusTextsOf(column, facts, proposal.table.rows.size());
  StatusMapping said{column.name, {}};
  for (const StatusMapping& before :
       options.HasAccountedFor() ? options.before->statuses : std::vector<StatusMapping>()) {
    if (ColumnKey(before.column) == ColumnKey(column.name)) said.values = before.values;
  }
  StatusMapping& status = proposal.statuses.emplace_back(said);
  for (const auto& [text, rows] : texts) {
    const std::optional<RowStatus> known = said.values.contains(text) ? said.values.at(text)
                                           : MeansNever(text)         ? std::nullopt
                                                                      : said.Find(text);
    const std::optional<RowStatus> guess = known ? known : GuessStatus(text, texts, column, proposal);
    Question question{.kind = Question::Kind::kStatus,
                      .id = "status:" + column.name + ":" + text,
                      .column = column.name,
                      .text = text,
                      .answer = guess ? std::string(kRowStatusNames[static_cast<size_t>(*guess)]) : "",
                      .open = !known,
                      .is_required = true};
    for (const std::string_view name : kRowStatusNames) question.choices.push_back({std::string(name)});
    RETURN_IF_ERROR(question.Take(options.answers));
    if (!question.answer.empty())
      status.values[text] =
          static_cast<RowStatus>(std::ranges::find(kRowStatusNames, question.answer) - kRowStatusNames);
    proposal.questions.push_back(std::move(question));
  }
  return absl::OkStatus();
}

// A register of deaths has dates of birth, too.
bool HasSignOfDeaths(const std::vector<ColumnFacts>& columns, const Answers& answers,
                     const TableSample& table) {
  const auto is_born = [&](const ColumnFacts& facts) {
    return facts.meaning.what == "birth_date" && facts.meaning.whose.empty();
  };
  const auto is_of_death = [&](const ColumnFacts& facts) {
    return IsAbout(facts.meaning, "death") && facts.column->filled * 2 > table.rows.size();
  };
  return std::ranges::any_of(columns, is_of_death) || IsAbout(MeaningOf(table.title), "death") ||
         (!EventColumn(answers).empty() && std::ranges::any_of(columns, is_born));
}

void GuessType(const std::vector<ColumnFacts>& columns, const ProposalOptions& options, Proposal& proposal) {
  proposal.type = &BestType(columns, [](const identity::RecordType&) { return true; });
  if (proposal.type->name == "birth" && HasSignOfDeaths(columns, options.answers, proposal.table)) {
    proposal.type = identity::FindRecordType("death");
  } else if ((proposal.type->name == "birth" || proposal.type->name == "death") &&
             HasSignOfMarriages(columns, proposal.table.rows.size())) {
    proposal.type = identity::FindRecordType("marriage");
  }
  const auto is_allowed = [&](const identity::RecordType& type) { return options.MayIssue(type); };
  if (!is_allowed(*proposal.type))
    proposal.forbidden_type = std::exchange(proposal.type, &BestType(columns, is_allowed));
}

bool WasSaidToBeStatus(const std::string& column, const ProposalOptions& options) {
  const std::string start = "status:" + column + ":";
  const auto answer = options.answers.lower_bound(start);
  const auto is_it = [&](const StatusMapping& before) {
    return ColumnKey(before.column) == ColumnKey(column);
  };
  return (answer != options.answers.end() && answer->first.starts_with(start)) ||
         (options.before != nullptr && std::ranges::any_of(options.before->statuses, is_it));
}

}  // namespace

bool AreRegisteredAsInfants(const Proposal& proposal) {
  const std::vector<SampleColumn>& columns = proposal.table.columns;
  std::vector<std::vector<int>> years;
  for (const char* const attribute : {"birth_date", "registration_date"}) {
    const ProposedField* const field = proposal.FieldFor(*identity::FindSlot(*proposal.type, attribute));
    if (field == nullptr || field->format.empty() || field->format == "MRZ" || field->is_guessed_by_cells)
      return false;
    years.emplace_back();
    for (const std::vector<std::string>& row : proposal.table.rows) {
      std::vector<std::string> parts;
      for (const std::string& name : field->columns) {
        const auto column = std::ranges::find(columns, name, &SampleColumn::name);
        if (column != columns.end()) parts.push_back(row[column - columns.begin()]);
      }
      const identity::Canonical<Bytes> date =
          DateReading{field->format, field->calendar}.Read(absl::StrJoin(parts, field->join));
      years.back().push_back(date.ok() && !date->starts_with('X') ? std::stoi(*date) : 0);
    }
  }
  size_t known = 0, early = 0;
  for (size_t i = 0; i < years[0].size(); ++i) {
    if (years[0][i] == 0 || years[1][i] == 0) continue;
    ++known;
    early += years[1][i] - years[0][i] <= 2;
  }
  return early * 2 > known;
}

// "*" would hide the words of later tables, so it counts only where it is asked for.
void AddAnsweredWords(const Answers& answers, Proposal& proposal) {
  for (StatusMapping& status : proposal.statuses) {
    const std::string start = "status:" + status.column + ":";
    for (const auto& [id, answer] : answers) {
      const auto* const meaning = std::ranges::find(kRowStatusNames, answer);
      if (!id.starts_with(start) || meaning == std::end(kRowStatusNames)) continue;
      const std::string word = id.substr(start.size());
      const identity::Canonical<Bytes> text = identity::CanonicalText(word);
      if (text.ok() && *text == word && word != StatusMapping::kAnyText)
        status.values.emplace(word, static_cast<RowStatus>(meaning - kRowStatusNames));
    }
  }
}

std::string SomeTextsOf(const SampleColumn& column) {
  std::vector<std::string> some;
  for (size_t i = 0; i < std::min<size_t>(column.values.size(), 3); ++i)
    some.push_back(column.values[i].first);
  return absl::StrJoin(some, ", ");
}

absl::Status ChooseType(const ProposalOptions& options, std::vector<ColumnFacts>& columns,
                        Proposal& proposal) {
  const auto said = options.answers.find("type");
  const std::string& named =
      options.record_type.empty() && said != options.answers.end() ? said->second : options.record_type;
  const std::string event = EventColumn(options.answers);
  if (named.empty() && options.before == nullptr) {
    GuessType(columns, options, proposal);
  } else {
    proposal.type = named.empty() ? options.before->type : identity::FindRecordType(named);
  }
  if (proposal.type == nullptr) return absl::InvalidArgumentError("there is no such type of record");
  for (ColumnFacts& facts : columns) {
    if (!event.empty() && facts.column->name == event)
      facts =
          ColumnFacts(*facts.column, MeaningOf(EventOf(*proposal.type)->name), facts.date, /*chosen=*/true);
  }
  return absl::OkStatus();
}

absl::Status AskAboutRecords(const std::vector<ColumnFacts>& columns,
                             const std::vector<SampleColumn>& as_read, const ProposalOptions& options,
                             Proposal& proposal) {
  // An answer about the event is no proof of the type.
  const std::string event = EventColumn(options.answers);
  std::vector<ColumnFacts> as_named = columns;
  for (ColumnFacts& facts : as_named) {
    if (!event.empty() && facts.column->name == event) facts.meaning = {};
  }
  const size_t asked = proposal.questions.size();
  RETURN_IF_ERROR(AskAboutType(as_named, options, proposal));
  Question question{.kind = Question::Kind::kUnused,
                    .id = "unused",
                    .choices = {{"none"}},
                    .answer = "none",
                    .is_required = proposal.questions.size() > asked};
  const auto is_named_status = [&](const SampleColumn& column) {
    return std::ranges::count(AnswersTo("unused", options.answers),
                              std::string(kStatusAnswer) + column.name) > 0;
  };
  std::vector<std::string> names;
  for (size_t i = 0; i < columns.size(); ++i) {
    const SampleColumn& column = as_read[i];
    const bool is_unread = IsUnused(columns[i], proposal) && !WasSaidToBeStatus(column.name, options);
    const bool is_unused = is_unread && !options.HasAccountedFor();
    const bool is_status = (is_unused && MayBeStatus(column, columns[i], proposal.table.rows.size())) ||
                           (is_unread && HasUnansweredStatus(column, proposal.table.rows.size(), options)) ||
                           (!column.name.empty() && is_named_status(column));
    const bool is_event = (is_unused && columns[i].CertainMeaning().whose.empty() && HasDates(columns[i])) ||
                          (!column.name.empty() && column.name == event);
    if (is_status)
      question.choices.push_back({std::string(kStatusAnswer) + column.name, SomeTextsOf(column)});
    if (is_event) question.choices.push_back({std::string(kEventAnswer) + column.name, SomeTextsOf(column)});
    if (is_status || is_event) names.push_back(column.name);
    question.is_required |= is_status;
    // "Employment status" has a word too many.
    if (is_status && question.answer == "none" &&
        ((NamesStatus(columns[i].meaning) && columns[i].meaning.sure) || HasWordForInvalid(column)))
      question.answer = std::string(kStatusAnswer) + column.name;
  }
  question.column = absl::StrJoin(names, ", ");
  if (!names.empty()) RETURN_IF_ERROR(question.Take(options.answers));
  const std::string answer = question.answer;
  if (!names.empty()) proposal.questions.push_back(std::move(question));
  for (size_t i = 0; i < columns.size(); ++i) {
    const SampleColumn& column = as_read[i];
    if (!column.name.empty() && (answer == std::string(kStatusAnswer) + column.name ||
                                 is_named_status(column) || WasSaidToBeStatus(column.name, options)))
      RETURN_IF_ERROR(AskAboutStatuses(column, columns[i], options, proposal));
  }
  proposal.has_status_table = proposal.questions.size() > asked || options.HasAccountedFor();
  return absl::OkStatus();
}

}  // namespace symbolon::office
