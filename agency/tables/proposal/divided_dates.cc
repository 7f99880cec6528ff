// Dates that a table has in parts.

#include <absl/strings/str_cat.h>

#include <algorithm>

#include "base/status_macros.h"
#include "tables/proposal/proposal_steps.h"

namespace symbolon::office {

absl::Status AddDividedDates(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                             Proposal& proposal) {
  for (const ColumnFacts& month : columns) {
    if (!month.meaning.what.ends_with("month") || !month.column->usable) continue;
    const std::string event = month.meaning.what.substr(0, month.meaning.what.rfind("month"));
    const auto part = [&](const std::string& what) {
      return std::ranges::find_if(columns, [&](const ColumnFacts& other) {
        // The question about the date of registration takes the year's column for all three.
        const ColumnMeaning meaning = other.is_chosen && NamesRegistration(other.meaning)
                                          ? MeaningOf(other.column->written)
                                          : other.meaning;
        return other.column->usable && meaning.whose == month.meaning.whose && meaning.what == event + what &&
               other.date.format.empty();
      });
    };
    const auto day = part("date"), year = part("year");
    SlotGuess guess =
        day == columns.end() || year == columns.end() ? SlotGuess() : SlotOf(*day, *proposal.type);
    if (guess.slot == nullptr || !HoldsDate(*guess.slot)) continue;
    // Beside "Date of registration", a bare "Day" is that of the birth.
    const auto is_taken = [&](const identity::Slot* slot) {
      const ProposedField* const other = slot == nullptr ? nullptr : proposal.FieldFor(*slot);
      return slot == nullptr || (other != nullptr && !other->format.empty());
    };
    const bool is_bare = is_taken(guess.slot);
    if (is_bare) guess = {identity::FindSlot(*proposal.type, "birth_date"), false};
    if (is_taken(guess.slot)) continue;
    const bool is_confirmed = NamesRegistration(year->meaning);
    const bool doubts_registration =
        guess.slot->name == "registration_date" && !NamesRegistration(day->meaning) && !is_confirmed;
    ProposedField field{.slot = guess.slot,
                        .columns = {year->column->name, month.column->name, day->column->name},
                        .join = "/",
                        .format = "YYYY/MM/DD",
                        .sure = guess.sure || is_confirmed,
                        .is_guessed_by_cells = is_bare || doubts_registration};
    // The names of the columns tell the order, but not the calendar.
    TableSample joined = proposal.table;
    const auto position = [&](const ColumnFacts& facts) { return &facts - columns.data(); };
    for (std::vector<std::string>& row : joined.rows) {
      std::string& date = row[position(*day)];
      if (!date.empty()) date = absl::StrCat(row[position(*year)], "/", row[position(month)], "/", date);
    }
    joined.CountValues(position(*day));
    const DateGuess dates = GuessDates(joined, {options.country, options.current_year})[position(*day)];
    field.calendar = dates.calendar;
    if (!dates.sure) {
      ASSIGN_OR_RETURN(Question question,
                       DateQuestion(joined.columns[position(*day)], dates, options.answers));
      question.is_required = true;
      const std::optional<DateReading> reading = DateReading::Named(question.answer);
      proposal.Ask(std::move(question), field);
      if (reading) field.calendar = reading->calendar;
      if (!reading) field.columns.clear();
    }
    std::erase_if(proposal.fields, [&](const ProposedField& other) { return other.slot == guess.slot; });
    if (!field.columns.empty()) proposal.Add(std::move(field));
  }
  return absl::OkStatus();
}

void AddYearsOfBirth(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                     Proposal& proposal) {
  // These are compared with a passport or a published record, which has the whole date.
  if (options.only_statuses || IsEvisa(*proposal.type) || proposal.type->name == "travel_document") return;
  for (const ColumnFacts& facts : columns) {
    const std::string& whose = facts.meaning.whose;
    const identity::Slot* const slot = identity::FindSlot(*proposal.type, whose + "birth_date");
    if (slot == nullptr || facts.meaning.what != "birth_year" || !facts.meaning.sure ||
        !facts.column->usable || !HoldsYears(*facts.column))
      continue;
    const auto is_month = [&](const ColumnFacts& other) {
      return other.meaning.whose == whose && other.meaning.what == "birth_month";
    };
    if (proposal.FieldFor(*slot) == nullptr && !options.Lacks(*slot) &&
        std::ranges::none_of(columns, is_month))
      proposal.Add({.slot = slot, .columns = {facts.column->name}, .sure = false, .is_only_year = true});
  }
}

void SetCalendarOfYears(Proposal& proposal) {
  using identity::Calendar;
  const auto dates = std::ranges::find_if(proposal.fields, [](const ProposedField& field) {
    return field.calendar != Calendar::kGregorian && field.calendar != Calendar::kBuddhist;
  });
  const auto is_buddhist = [](const auto& value) { return value.first > "2300"; };
  for (ProposedField& field : proposal.fields) {
    const SampleColumn* const column = proposal.OnlyColumnOf(field);
    if (!HoldsDate(*field.slot) || !field.format.empty() || field.is_remembered || column == nullptr ||
        !HoldsYears(*column))
      continue;
    field.format = "YYYY-MM-DD";
    if (std::ranges::count_if(column->values, is_buddhist) * 2 > std::ssize(column->values)) {
      field.calendar = Calendar::kBuddhist;
    } else if (dates != proposal.fields.end()) {
      field.calendar = dates->calendar;
    }
  }
}

}  // namespace symbolon::office
