#include <absl/strings/str_join.h>

#include <algorithm>

#include "base/status_macros.h"
#include "identity/canonical/sex.h"
#include "tables/proposal/proposal_steps.h"
#include "tables/proposal/sex_guess.h"
#include "tables/text/time_of_day.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostSexTexts = 20;  // more are the wrong column

bool IsSettled(const ProposedField& field, const ProposalOptions& options) {
  return field.is_remembered && options.before_is_answered;
}

// The texts of the first row that has the most of the columns.
std::vector<std::string> CellsToJoin(const ProposedField& field, const TableSample& table) {
  std::vector<size_t> positions;
  positions.reserve(field.columns.size());
  for (const std::string& name : field.columns)
    positions.push_back(std::ranges::find(table.columns, name, &SampleColumn::name) - table.columns.begin());
  std::vector<std::string> best(positions.size());
  for (const std::vector<std::string>& row : table.rows) {
    std::vector<std::string> cells;
    cells.reserve(positions.size());
    for (const size_t at : positions) cells.push_back(at < row.size() && !IsNone(row[at]) ? row[at] : "");
    if (std::ranges::count(cells, "") < std::ranges::count(best, "")) best = cells;
    if (std::ranges::count(best, "") == 0) break;
  }
  return best;
}

// Leaves only one of any two columns that have the same name.
absl::Status AskAboutSpellings(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                               ProposedField& field, Proposal& proposal) {
  const bool is_name = HoldsName(*field.slot);
  if (!is_name || IsSettled(field, options)) return absl::OkStatus();
  const auto facts_of = [&](const std::string& name) {
    return std::ranges::find(columns, name, [](const ColumnFacts& facts) { return facts.column->name; });
  };
  std::vector<std::string> kept;
  for (size_t i = 0; i < field.columns.size(); ++i) {
    const std::string& name = field.columns[i];
    const auto same = std::ranges::find_if(kept, [&](const std::string& earlier) {
      const auto one = facts_of(earlier), other = facts_of(name);
      return one != columns.end() && other != columns.end() && AreTwoSpellings(*one, *other, proposal.table);
    });
    if (same == kept.end()) {
      kept.push_back(name);
      continue;
    }
    const std::vector<std::string> cells = CellsToJoin({.columns = {*same, name}}, proposal.table);
    Question question{.kind = Question::Kind::kJoin,
                      .id = "join:" + std::string(field.slot->name) +
                            (field.columns.size() > 2 ? ":" + std::to_string(i + 1) : ""),
                      .column = *same + " + " + name,
                      .choices = {{*same, cells[0]}, {name, cells[1]}},
                      .answer = *same};
    RETURN_IF_ERROR(question.Take(options.answers));
    *same = question.answer;
    proposal.Ask(std::move(question), field);
  }
  field.columns = std::move(kept);
  return absl::OkStatus();
}

absl::Status AskAboutJoin(const ProposalOptions& options, ProposedField& field, Proposal& proposal) {
  Question question{
      .kind = Question::Kind::kJoin, .id = "join:" + std::string(field.slot->name), .answer = "all"};
  if (field.columns.size() < 2 || (!field.join_is_guess && !options.answers.contains(question.id)))
    return absl::OkStatus();
  question.column = absl::StrJoin(field.columns, " + ");
  std::vector<std::string> cells = CellsToJoin(field, proposal.table);
  for (size_t i = 0; i < cells.size(); ++i) question.choices.push_back({field.columns[i], cells[i]});
  std::erase(cells, "");
  question.text = absl::StrJoin(cells, field.join);
  question.choices.insert(question.choices.begin(), {"all", question.text});
  RETURN_IF_ERROR(question.Take(options.answers));
  if (question.answer != "all") field.columns = {question.answer};
  proposal.Ask(std::move(question), field);
  return absl::OkStatus();
}

// Whether the office's way of reading the column is among those that the table leaves open.
bool StillFits(const DateReading& said, const DateGuess& guess, const SampleColumn& column) {
  return std::ranges::any_of(guess.readings, [&](const DateReading& reading) {
    return std::ranges::all_of(column.values, [&](const auto& value) {
      const identity::Canonical<Bytes> now = reading.Read(value.first), before = said.Read(value.first);
      return !now.ok() || (before.ok() && *before == *now);
    });
  });
}

// False if the field has to go, because the column has no dates that can be read.
absl::StatusOr<bool> AskAboutDates(const ColumnFacts& facts, const ProposalOptions& options,
                                   ProposedField& field, Proposal& proposal) {
  DateGuess guess = facts.date;
  if (field.is_remembered && !guess.format.empty() && field.format != "MRZ") {
    const DateReading said{field.format, field.calendar};
    const bool fits = StillFits(said, guess, *facts.column);
    guess.sure = fits && (guess.sure || IsSettled(field, options));
    // Other kinds of dates would all be refused. But the wrong order may be the fault of a few cells.
    if (fits || !guess.may_be_numbers) static_cast<DateReading&>(guess) = said;
  }
  if (field.format == "MRZ" || (guess.sure && !options.answers.contains("date:" + facts.column->name)))
    return true;
  ASSIGN_OR_RETURN(Question question, DateQuestion(*facts.column, guess, options.answers));
  question.is_required = true;
  const std::optional<DateReading> reading = DateReading::Named(question.answer);
  proposal.Ask(std::move(question), field);
  if (!reading) return false;
  field.format = reading->format;
  field.calendar = reading->calendar;
  return true;
}

absl::Status AskAboutZone(const SampleColumn& column, const ProposalOptions& options, ProposedField& field,
                          Proposal& proposal) {
  const std::optional<DateReading> reading =
      DateReading::Named(DateReading{field.format, field.calendar}.Name());
  ShiftedMidnights midnights;
  for (const auto& [text, rows] : column.values) midnights.Count(text);
  const std::optional<int> offset = midnights.offset();
  if (!offset || !reading) return absl::OkStatus();
  Question question{.kind = Question::Kind::kZone,
                    .id = "zone:" + column.name,
                    .column = column.name,
                    .text = column.values.front().first,
                    .answer = OffsetName(field.utc_offset.value_or(midnights.is_likely() ? *offset : 0)),
                    .open = !field.utc_offset || !IsSettled(field, options)};
  const auto said = options.answers.find(question.id);
  const identity::Canonical<Bytes> date = reading->Read(question.text);
  for (const int choice :
       std::set{0, *offset, field.utc_offset.value_or(0),
                OffsetNamed(said == options.answers.end() ? "" : said->second).value_or(0)})
    question.choices.push_back(
        {OffsetName(choice), date.ok() ? LocalDate(*date, question.text, choice) : ""});
  RETURN_IF_ERROR(question.Take(options.answers));
  field.utc_offset = OffsetNamed(question.answer);
  proposal.Ask(std::move(question), field);
  return absl::OkStatus();
}

// A remembered mapping that gives everybody one sex settles nothing about a column with two codes.
bool TellsSexesApart(const ProposedField& field, const Translations& sexes) {
  if (field.values.empty())
    return std::ranges::all_of(sexes, [](const auto& one) { return identity::CanonicalSex(one.first).ok(); });
  std::set<std::optional<std::string>> said;
  for (const std::string& text : field.said_values) said.insert(field.values.at(text));
  return said.size() > 1;
}

absl::Status AskAboutSexes(const SampleColumn& column, const ProposalOptions& options, ProposedField& field,
                           Proposal& proposal) {
  bool sure = true;
  Translations sexes = TranslateCells(column.values, *field.slot, "", {}, sure);
  if (sexes.size() > kMostSexTexts) return absl::OkStatus();
  std::set<std::string> asked = GuessSexCodes(sexes, proposal.table.Language());
  // What was said about M holds only among the same other codes.
  const auto was_said = [&](const auto& one) {
    return field.values.empty() ? identity::CanonicalSex(one.first).ok()
                                : field.said_values.contains(one.first);
  };
  const bool same_codes = field.is_remembered && std::ranges::all_of(sexes, [&](const auto& one) {
                            return was_said(one) || !one.second || one.first.size() > 1 || one.second == "X";
                          });
  for (auto& [text, sex] : sexes) {
    if (!same_codes || !was_said(std::pair(text, sex))) continue;
    const std::optional<std::string> said =
        field.values.empty() ? *identity::CanonicalSex(text) : field.values[text];
    if (IsSettled(field, options)) {
      if (sexes.size() != 2 || TellsSexesApart(field, sexes)) asked.erase(text);
      sex = said;
    } else if (said != sex) {
      asked.insert(text);
    }
  }
  Answers answers = options.answers;
  for (const auto& [of, sex] : options.chosen_values) {
    if (of.first != field.slot->name) continue;
    const identity::Canonical<Bytes> code = identity::CanonicalSex(sex);
    answers.emplace("sex:" + of.second, code.ok() ? *code : sex);
  }
  for (auto& [text, sex] : sexes) {
    if (!asked.contains(text) && !answers.contains("sex:" + text)) continue;
    Question question{.kind = Question::Kind::kSex,
                      .id = "sex:" + text,
                      .column = column.name,
                      .text = text,
                      .choices = {{"F"}, {"M"}, {"X"}, {"wrong"}},
                      .answer = sex.value_or("")};
    RETURN_IF_ERROR(question.Take(answers));
    if (!question.open) sex = question.answer == "wrong" ? std::nullopt : std::optional(question.answer);
    // The other party of a marriage has the same codes.
    if (std::ranges::count(proposal.questions, question.id, &Question::id) == 0)
      proposal.Ask(question, field);
    field.sure &= !question.open;
  }
  const auto is_plain = [](const auto& one) {
    const identity::Canonical<Bytes> code = identity::CanonicalSex(one.first);
    return code.ok() && *code == one.second;
  };
  if (!same_codes) field.values.clear();
  if (!asked.empty() || !field.values.empty() || !std::ranges::all_of(sexes, is_plain)) {
    for (const auto& [text, sex] : sexes) field.values[text] = sex;
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status AskAboutFields(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                            Proposal& proposal) {
  for (auto field = proposal.fields.begin(); field != proposal.fields.end();) {
    RETURN_IF_ERROR(AskAboutSpellings(columns, options, *field, proposal));
    RETURN_IF_ERROR(AskAboutJoin(options, *field, proposal));
    const auto facts = std::ranges::find(columns, proposal.OnlyColumnOf(*field), &ColumnFacts::column);
    bool stays = true;
    if (facts != columns.end() && HoldsDate(*field->slot)) {
      ASSIGN_OR_RETURN(stays, AskAboutDates(*facts, options, *field, proposal));
      if (stays) RETURN_IF_ERROR(AskAboutZone(*facts->column, options, *field, proposal));
    } else if (facts != columns.end() && field->slot->type == identity::ValueType::kSex) {
      RETURN_IF_ERROR(AskAboutSexes(*facts->column, options, *field, proposal));
    }
    field = stays ? field + 1 : proposal.fields.erase(field);
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
