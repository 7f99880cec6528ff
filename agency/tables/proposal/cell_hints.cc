#include "tables/proposal/cell_hints.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "identity/catalogue/catalogue.h"
#include "tables/proposal/column_slots.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/status_shape.h"
#include "tables/proposal/table_sample.h"

namespace symbolon::office {
namespace {

using Hints = std::map<std::string, std::string>;

// Each record type has some of these dates, and they happen in this order.
constexpr std::string_view kDatesInOrder[] = {"birth_date", "party_1_birth_date", "party_2_birth_date",
                                              "death_date", "marriage_date",      "registration_date",
                                              "issue_date", "expiry_date"};

bool LacksColumn(std::string_view attribute, const Proposal& proposal) {
  const identity::Slot* const slot = identity::FindSlot(*proposal.type, attribute);
  const ProposedField* const field = slot == nullptr ? nullptr : proposal.FieldFor(*slot);
  return slot != nullptr && (field == nullptr || field->columns.empty());
}

// The latest day comes first.
std::vector<Bytes> SortedDays(const ColumnFacts& facts) {
  std::vector<Bytes> days;
  for (const auto& [text, rows] : facts.column->values) {
    if (const identity::Canonical<Bytes> day = facts.date.Read(text); day.ok() && !day->starts_with('X'))
      days.insert(days.end(), rows, *day);
  }
  std::ranges::sort(days);
  std::ranges::reverse(days);
  return days;
}

// The column with the earliest days comes first.
std::vector<const ColumnFacts*> DateColumnsInOrder(const std::vector<const ColumnFacts*>& columns,
                                                   size_t rows) {
  std::vector<std::pair<std::vector<Bytes>, const ColumnFacts*>> dates;
  for (const ColumnFacts* const facts : columns) {
    if (facts->HasDateOfMostRows(rows)) dates.emplace_back(SortedDays(*facts), facts);
  }
  std::ranges::sort(dates);
  std::vector<const ColumnFacts*> sorted;
  sorted.reserve(dates.size());
  for (const auto& [days, facts] : dates) sorted.push_back(facts);
  return sorted;
}

// Whether the first two of the sorted columns end many years before the third.
bool AreBirthsOfSpouses(const std::vector<const ColumnFacts*>& dates, const Proposal& proposal) {
  constexpr int kLeastAge = 10;
  if (dates.size() == 2) return !LacksColumn("marriage_date", proposal);
  const auto last_year = [](const ColumnFacts* facts) {
    const std::vector<Bytes> days = SortedDays(*facts);
    int year = 0;
    return !days.empty() && absl::SimpleAtoi(days.front().substr(0, days.front().find('-')), &year) ? year
                                                                                                    : 0;
  };
  return last_year(dates[1]) + kLeastAge <= last_year(dates[2]);
}

// Returns whether the columns have as many dates as the record lacks. With a further column, such as the day of printing,
// the order tells nothing.
bool HintAtDates(const std::vector<const ColumnFacts*>& columns, const Proposal& proposal, Hints& hints) {
  std::vector<std::string_view> wanted;
  for (const std::string_view attribute : kDatesInOrder) {
    if (LacksColumn(attribute, proposal)) wanted.push_back(attribute);
  }
  std::vector<const ColumnFacts*> dates = DateColumnsInOrder(columns, proposal.table.rows.size());
  if (wanted.size() >= 2 && wanted[1] == "party_2_birth_date") {
    // The banns, the wedding and its registration lie too close for a guess, and one column may serve for two of them.
    if (dates.size() < 2 || !AreBirthsOfSpouses(dates, proposal)) return false;
    // The first spouse is the one on the left, and not the older one.
    dates = {std::min(dates[0], dates[1]), std::max(dates[0], dates[1])};
  } else if (dates.size() != wanted.size() || proposal.type->name == "marriage") {
    return false;
  }
  for (size_t i = 0; i < dates.size(); ++i) {
    if (!NamesOtherEvent(dates[i]->meaning, wanted[i])) hints[dates[i]->column->name] = wanted[i];
  }
  return true;
}

void HintAtNumbers(const std::vector<const ColumnFacts*>& unread, const Proposal& proposal, Hints& hints) {
  constexpr size_t kShortestPersonalNumber = 9;
  const auto has_digit = [](const auto& value) {
    return std::ranges::any_of(value.first, absl::ascii_isdigit);
  };
  const auto is_long = [](const auto& value) {
    return value.first.size() >= kShortestPersonalNumber &&
           std::ranges::all_of(value.first, absl::ascii_isdigit);
  };
  std::vector<std::string> of_records, of_people;
  for (const ColumnFacts* const facts : unread) {
    const SampleColumn& column = *facts->column;
    const bool counts_rows = IsCounter(column) && column.values.front().first == "1";
    const bool is_address = column.values.front().first.contains(' ');
    if (column.values.size() != proposal.table.rows.size() ||
        !std::ranges::all_of(column.values, has_digit) || HasDates(*facts) || counts_rows || is_address)
      continue;
    (std::ranges::all_of(column.values, is_long) ? of_people : of_records).push_back(column.name);
  }
  const std::string_view key = proposal.type->slots[proposal.type->key_slot].name;
  const bool lacks_key = LacksColumn(key, proposal);
  if (lacks_key && of_records.size() != 1) return;
  if (lacks_key) hints[of_records.front()] = key;
  if (of_people.size() == 1 && LacksColumn("personal_number", proposal))
    hints[of_people.front()] = "personal_number";
}

}  // namespace

std::map<std::string, std::string> GuessByCells(const std::vector<const ColumnFacts*>& unread,
                                                const std::vector<const ColumnFacts*>& left_out,
                                                const Proposal& proposal) {
  Hints hints;
  // A visa's dates and numbers look like those of its passport, and a list of statuses has the dates of its reports.
  if (identity::IsEvisa(*proposal.type) || proposal.only_statuses) return hints;
  if (!HintAtDates(unread, proposal, hints)) {
    std::vector<const ColumnFacts*> all = unread;
    all.insert(all.end(), left_out.begin(), left_out.end());
    HintAtDates(all, proposal, hints);
    for (const ColumnFacts* const facts : left_out) hints.erase(facts->column->name);
  }
  HintAtNumbers(unread, proposal, hints);
  return hints;
}

}  // namespace symbolon::office
