#include "tables/proposal/cell_hints.h"

#include <absl/strings/ascii.h>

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

// With a further column, such as the day of printing, the order tells nothing.
void HintAtDates(const std::vector<const ColumnFacts*>& unread, const Proposal& proposal, Hints& hints) {
  std::vector<std::string_view> wanted;
  for (const std::string_view attribute : kDatesInOrder) {
    if (LacksColumn(attribute, proposal)) wanted.push_back(attribute);
  }
  std::vector<std::pair<std::vector<Bytes>, const ColumnFacts*>> dates;
  for (const ColumnFacts* const facts : unread) {
    if (!facts->date.format.empty() && !facts->date.may_be_numbers &&
        facts->column->filled * 2 > proposal.table.rows.size())
      dates.emplace_back(SortedDays(*facts), facts);
  }
  const bool has_two_spouses = wanted.size() > 2 && wanted[1] == "party_2_birth_date";
  // One column may have the day of a wedding, of its registration, or of both.
  const bool lacks_one_day = has_two_spouses && dates.size() == 3 && wanted.size() == 4;
  if (dates.size() != wanted.size() && !lacks_one_day) return;
  std::ranges::sort(dates);
  // The first spouse is the one on the left, and not the older one.
  if (has_two_spouses && dates[1].second < dates[0].second) std::swap(dates[0], dates[1]);
  for (size_t i = 0; i < (lacks_one_day ? 2 : dates.size()); ++i)
    hints[dates[i].second->column->name] = wanted[i];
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
    const bool is_address = column.values.front().first.find(' ') != std::string::npos;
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
                                                const Proposal& proposal) {
  Hints hints;
  // A visa's dates and numbers look like those of its passport, and a list of statuses has the dates of its reports.
  if (identity::IsEvisa(*proposal.type) || proposal.only_statuses) return hints;
  HintAtDates(unread, proposal, hints);
  HintAtNumbers(unread, proposal, hints);
  return hints;
}

}  // namespace symbolon::office
