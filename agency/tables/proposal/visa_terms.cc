// A table of visas also describes their passports, often under the same headings. So no term of a visa may rest on a guess.

#include <absl/strings/str_split.h>
#include <absl/time/civil_time.h>

#include <algorithm>

#include "base/status_macros.h"
#include "identity/canonical/country.h"
#include "tables/proposal/proposal_steps.h"
#include "tables/proposal/status_shape.h"
#include "tables/text/country_names.h"
#include "tables/text/visa_words.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

bool MeansLastDay(const ColumnMeaning& meaning) {
  return VisaAttributeNamed(meaning.letters) == "expiry_date" ||
         (meaning.sure && meaning.whose.empty() &&
          (meaning.what == "expiry" || meaning.what == "expiry_date"));
}

// "Date of expiry of the visa" does, but "Previous visa expiry" has a word too many.
bool NamesLastDayOfVisa(const ColumnFacts& facts) {
  const std::optional<std::string> rest = WithoutWordForVisa(facts.CertainHeading());
  const ColumnMeaning whole = facts.CertainMeaning();
  return facts.column->usable && !facts.date.format.empty() &&
         (rest ? MeansLastDay(MeaningOf(*rest)) : whole.letters.starts_with("VISA") && MeansLastDay(whole));
}

// A validity such as 30 or "90 days" may stand in the place of a last day. Codes and counters begin with 0 or 1.
bool HasPeriods(const SampleColumn& column) {
  const auto is_period = [](const auto& value) { return ReadStay(value.first).has_value(); };
  const auto is_code = [](const auto& value) { return value.first == "0" || value.first == "1"; };
  return std::ranges::count_if(column.values, is_period) * 2 > std::ssize(column.values) &&
         (std::ranges::none_of(column.values, is_code) || !ReadStayHeading(column.name).units.empty());
}

// "Tourist, 30 days" does.
bool MentionsPeriods(const SampleColumn& column) {
  return std::ranges::any_of(column.values, [](const auto& value) {
    const std::vector<std::string> words = absl::StrSplit(Folded(value.first), ' ');
    const auto is_period = [](const std::string& number, const std::string& unit) {
      return unit.size() > 1 && ReadStay(number + " " + unit).value_or(StayLength()).names_unit;
    };
    return std::ranges::adjacent_find(words, is_period) != words.end();
  });
}

// Returns the days from one column's date to another's, or nothing if the row lacks one of them.
std::optional<int64_t> DaysBetween(const ColumnFacts& first, const ColumnFacts& last,
                                   const std::vector<ColumnFacts>& columns,
                                   const std::vector<std::string>& row) {
  const auto read = [&](const ColumnFacts& facts, absl::CivilDay& day) {
    const identity::Canonical<Bytes> text = facts.date.Read(row[&facts - columns.data()]);
    return text.ok() && absl::ParseCivilTime(*text, &day);
  };
  absl::CivilDay from, to;
  return read(first, from) && read(last, to) ? std::optional<int64_t>(to - from) : std::nullopt;
}

// A period that says the same as the two dates confirms the last day. ReadStay counts the shortest months.
bool RepeatsDates(const ColumnFacts& periods, const ColumnFacts& first, const ColumnFacts& last,
                  const std::vector<ColumnFacts>& columns, const Proposal& proposal) {
  const TimeUnit unit = ReadStayHeading(periods.column->name).OtherUnit().value_or(TimeUnit::kDays);
  return std::ranges::all_of(proposal.table.rows, [&](const std::vector<std::string>& row) {
    const std::string& cell = row[&periods - columns.data()];
    const std::optional<StayLength> period = ReadStay(cell, unit);
    const std::optional<int64_t> days = DaysBetween(first, last, columns, row);
    const int64_t most_deviation =
        4 + days.value_or(0) / (int64_t{4} * 365);  // ReadStay counts no leap days.
    return cell.empty() ||
           (period && days && std::abs(*days - static_cast<int64_t>(period->days)) <= most_deviation);
  });
}

// Passports last for years, so such a column has hardly their ends.
bool EndsWithinAYear(const ColumnFacts& first, const ColumnFacts& last,
                     const std::vector<ColumnFacts>& columns, const Proposal& proposal) {
  constexpr int kDaysOfYear = 366;
  return std::ranges::all_of(proposal.table.rows, [&](const std::vector<std::string>& row) {
    const std::optional<int64_t> days = DaysBetween(first, last, columns, row);
    return row[&last - columns.data()].empty() || (days && *days <= kDaysOfYear);
  });
}

bool IsFreeForVisa(const ColumnFacts& facts, const Proposal& proposal) {
  return !facts.is_chosen && proposal.FieldOf(facts.column->name) == nullptr && !facts.IsAboutPassport();
}

ProposedField* FieldNamed(std::string_view attribute, Proposal& proposal) {
  const auto found =
      std::ranges::find(proposal.fields, attribute, [](const ProposedField& one) { return one.slot->name; });
  return found == proposal.fields.end() ? nullptr : &*found;
}

void RemoveField(std::string_view attribute, Proposal& proposal) {
  std::erase_if(proposal.fields, [&](const ProposedField& field) { return field.slot->name == attribute; });
}

// A job may propose its mapping every night. So the question for the last day stops it only if the table leaves room for
// another answer.
void DoubtLastDay(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                  Proposal& proposal) {
  const ColumnFacts* const last = ColumnOf("expiry_date", columns, proposal);
  if (last == nullptr || last->is_chosen) return;
  const ColumnFacts* const first = ColumnOf("valid_from", columns, proposal);
  const bool follows_first_day = first != nullptr && first + 1 == last;
  const bool is_short = first != nullptr && EndsWithinAYear(*first, *last, columns, proposal);
  const ColumnFacts* const category = ColumnOf("category", columns, proposal);
  bool has_periods = false, has_later_dates = false;
  bool mentions_periods = category != nullptr && MentionsPeriods(*category->column);
  for (const ColumnFacts& facts : columns) {
    if (!IsFreeForVisa(facts, proposal) ||
        (first != nullptr && RepeatsDates(facts, *first, *last, columns, proposal)))
      continue;
    has_periods |= HasPeriods(*facts.column);
    mentions_periods |= MentionsPeriods(*facts.column);
    has_later_dates |= HasDates(facts) &&
                       (facts.date.format.empty() || !IsNeverLater(facts, "valid_from", columns, proposal));
  }
  ProposedField& field = *FieldNamed("expiry_date", proposal);
  const bool is_likely =
      is_short ? follows_first_day || !has_periods : follows_first_day && !has_periods && !mentions_periods;
  const bool may_stay = field.is_remembered ? !options.before->Find(*field.slot)->may_be_of_passport ||
                                                  is_short || follows_first_day || !has_periods
                                            : MeansLastDay(last->meaning) && is_likely && !has_later_dates;
  field.column_is_guess = !field.is_remembered || !options.before_is_answered;
  if (!may_stay) RemoveField("expiry_date", proposal);
}

// In "Issue date, Expiry date", the first belongs to the same document as the second.
void DropStartOfOtherPeriod(const char* attribute, const std::vector<ColumnFacts>& columns,
                            Proposal& proposal) {
  const ColumnFacts* const start = ColumnOf(attribute, columns, proposal);
  if (start == nullptr || start == &columns.back() || start->is_chosen ||
      proposal.FieldOf(start->column->name)->is_remembered || WithoutWordForVisa(start->CertainHeading()))
    return;
  const ColumnFacts* const last = ColumnOf("expiry_date", columns, proposal);
  const auto is_other_start = [&](const ColumnFacts& facts) {
    return IsFreeForVisa(facts, proposal) && HasDates(facts);
  };
  const bool precedes_other_end =
      MeansLastDay(MeaningOf(start[1].column->name)) ||
      (start[1].IsAboutPassport() && HasDates(start[1]) && std::ranges::any_of(columns, is_other_start));
  if (last != nullptr && last != start + 1 && precedes_other_end) RemoveField(attribute, proposal);
}

// Beside "Max stay (weeks)", a column "Days" may be the validity.
void DropStayWithRival(const std::vector<ColumnFacts>& columns, Proposal& proposal) {
  const ColumnFacts* const stay = ColumnOf("stay_days", columns, proposal);
  const auto is_rival = [&](const ColumnFacts& facts) {
    const StayHeading heading = ReadStayHeading(facts.column->name);
    return IsFreeForVisa(facts, proposal) && heading.is_clear && heading.OtherUnit();
  };
  if (stay != nullptr && !stay->is_chosen && !FieldNamed("stay_days", proposal)->is_remembered &&
      std::ranges::any_of(columns, is_rival))
    RemoveField("stay_days", proposal);
}

// Returns an unused column beside the stay that has only units, and not only days.
const SampleColumn* UnitsBeside(const ColumnFacts& stay, const std::vector<ColumnFacts>& columns,
                                const Proposal& proposal) {
  const auto days_of_one = [](const auto& value) {
    const std::optional<StayLength> one = ReadStay("1 " + value.first);
    return one && one->names_unit ? std::optional(one->days) : std::nullopt;
  };
  for (const ColumnFacts& facts : columns) {
    const auto& values = facts.column->values;
    if (std::abs(&facts - &stay) == 1 && facts.column->usable && IsFreeForVisa(facts, proposal) &&
        std::ranges::all_of(values, [&](const auto& value) { return days_of_one(value).has_value(); }) &&
        std::ranges::any_of(values, [&](const auto& value) { return days_of_one(value) != 1U; }))
      return facts.column;
  }
  return nullptr;
}

}  // namespace

// "Congo" may be either state, and "Austrlia" begins like Austria.
void DropSimilarStates(ProposedField& field) {
  for (auto& [text, code] : field.values) {
    bool sure = true;
    if (!field.said_values.contains(text) && !identity::CanonicalCountry(text).ok() &&
        CountryCell(text, sure) && !sure)
      code.reset();
  }
}

void ChooseNamedLastDay(std::vector<ColumnFacts>& columns) {
  const auto is_candidate = [](const ColumnFacts& facts) {
    return facts.is_chosen ? facts.meaning.what == "expiry_date" : NamesLastDayOfVisa(facts);
  };
  if (std::ranges::count_if(columns, is_candidate) != 1) return;
  ColumnFacts& facts = *std::ranges::find_if(columns, is_candidate);
  facts = ColumnFacts(*facts.column, MeaningOf("expiry_date"), facts.date, /*chosen=*/true);
}

void DropGuessedVisaTerms(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                          Proposal& proposal) {
  DoubtLastDay(columns, options, proposal);
  for (const char* const attribute : {"valid_from", "issue_date"})
    DropStartOfOtherPeriod(attribute, columns, proposal);
  for (ProposedField& field : proposal.fields) {
    if (field.slot->type == identity::ValueType::kCountry) DropSimilarStates(field);
  }
  DropStayWithRival(columns, proposal);
}

absl::Status AskAboutUnitOfStay(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                                Proposal& proposal) {
  const ColumnFacts* const facts = ColumnOf("stay_days", columns, proposal);
  if (facts == nullptr) return absl::OkStatus();
  ProposedField& field = *FieldNamed("stay_days", proposal);
  if (!field.values.empty()) return absl::OkStatus();
  // A single letter such as M may be a unit, or a category.
  const SampleColumn* const units =
      options.answers.contains("unit") || field.unit ? nullptr : UnitsBeside(*facts, columns, proposal);
  if (units != nullptr &&
      std::ranges::all_of(units->values, [](const auto& value) { return value.first.size() > 1; })) {
    field.columns.push_back(units->name);
    return absl::OkStatus();
  }
  const SampleColumn& column = *facts->column;
  const StayHeading heading = ReadStayHeading(column.name);
  const auto number = std::ranges::find_if(column.values, [](const auto& value) {
    const std::optional<StayLength> stay = ReadStay(value.first);
    return stay && !stay->names_unit;
  });
  // Earlier proposals had no unit, so their mappings settle it only if the heading names no other.
  const bool was_said =
      field.is_remembered && options.before_is_answered && (field.unit || !heading.OtherUnit());
  if (!field.unit && (heading.is_clear || !field.is_remembered)) field.unit = heading.OtherUnit();
  if (!options.answers.contains("unit") &&
      (was_said || (heading.is_clear && units == nullptr) || number == column.values.end()))
    return absl::OkStatus();
  // Brackets may hold a unit that is not known here, as in "Aufenthalt (Std.)".
  const bool may_be_other = heading.OtherUnit() || units != nullptr || column.name.contains('(');
  Question question{.kind = Question::Kind::kUnit,
                    .id = "unit",
                    .column = column.name,
                    .text = number == column.values.end() ? "1" : number->first,
                    .answer = NameOf(field.unit.value_or(TimeUnit::kDays)),
                    .is_required = may_be_other && !field.is_remembered};
  for (const std::string_view name : kTimeUnitNames) question.choices.push_back({std::string(name)});
  RETURN_IF_ERROR(question.Take(options.answers));
  if (field.unit || !question.open) field.unit = TimeUnitNamed(question.answer);
  proposal.Ask(std::move(question), field);
  return absl::OkStatus();
}

void KeepNationality(const ProposalOptions& options, Proposal& proposal) {
  const identity::Slot& slot = *identity::FindSlot(*proposal.type, "nationality");
  const ProposedField* const state = proposal.FieldFor(*identity::FindSlot(*proposal.type, "passport_state"));
  const ProposedField* const own = proposal.FieldFor(slot);
  // Records that were published without the nationality would all have changed.
  const bool was_left_out = options.before != nullptr && options.before->Find(slot) == nullptr;
  if (was_left_out || state == nullptr || state->columns.size() != 1 ||
      MeaningOf(state->columns[0]).what != "nationality" ||
      (own != nullptr && own->columns != state->columns))
    return;
  ProposedField same{
      .slot = &slot, .columns = state->columns, .values = state->values, .placeholders = state->placeholders};
  RemoveField(slot.name, proposal);
  proposal.Add(std::move(same));
}

}  // namespace symbolon::office
