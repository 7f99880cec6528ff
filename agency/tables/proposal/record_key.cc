#include <algorithm>
#include <set>

#include "identity/canonical/number.h"
#include "identity/canonical/register_number.h"
#include "tables/proposal/proposal_steps.h"

namespace symbolon::office {
namespace {

constexpr size_t kFewRepeated = 2;         // mistakes, which the check finds
constexpr size_t kLongestEntryNumber = 5;  // of a book or a year
constexpr size_t kFewestRowsOfOffice = 5;  // on average

// The number of a record: the positions of its columns.
using KeyColumns = std::set<size_t>;

const identity::Slot& KeySlot(const Proposal& proposal) {
  return proposal.type->slots[proposal.type->key_slot];
}

// How many rows have the same cells as an earlier row.
size_t CountRepeated(const TableSample& table, const KeyColumns& key) {
  std::set<std::string> seen;
  size_t repeated = 0;
  for (const std::vector<std::string>& row : table.rows) {
    std::string number;
    for (const size_t position : key) number += row[position] + '\n';
    repeated += !seen.insert(std::move(number)).second;
  }
  return repeated;
}

template <class Check>
bool AllTexts(const SampleColumn& column, const Check& check) {
  return std::ranges::all_of(column.values,
                             [&](const auto& value) { return IsNone(value.first) || check(value.first); });
}

// The year, book or office in which records are counted. The year of an event is not always that of the register.
bool IsPartOfRegister(const ColumnFacts& facts) {
  const std::string& what = facts.meaning.what;
  const bool is_part = what == "year" || what == "registration_year" ||
                       what.find("book") != std::string::npos || what.find("office") != std::string::npos;
  // The Turkish "Anne Adı" begins like "année", and has the mothers' names. Only offices and books are called by words.
  const bool may_have_words =
      !what.ends_with("year") && facts.meaning.whose.empty() &&
      (facts.meaning.sure || facts.column->values.size() * kFewestRowsOfOffice <= facts.column->filled);
  return is_part && (may_have_words || !HoldsWords(*facts.column)) && facts.column->usable &&
         facts.column->filled > 0 && (facts.date.format.empty() || facts.date.may_be_numbers) &&
         AllTexts(*facts.column, [](const std::string& text) { return identity::RegisterNumber(text).ok(); });
}

// 1, 2, 3: some other book has the same numbers.
bool OnlyCounts(const SampleColumn& column) {
  return AllTexts(column, [](const std::string& text) {
    return text.size() <= kLongestEntryNumber && identity::CanonicalInteger(text).ok();
  });
}

bool IsCalledNumber(const ColumnFacts& facts, const Proposal& proposal) {
  return facts.column->usable && SlotOf(facts, *proposal.type).slot == &KeySlot(proposal) &&
         (facts.is_chosen || !HoldsWords(*facts.column));
}

// The column that tells most rows with the same number apart. "Registre" and "acte" are both called numbers.
std::optional<size_t> MostHelpful(const std::vector<ColumnFacts>& columns, const Proposal& proposal,
                                  const KeyColumns& key) {
  std::optional<size_t> best;
  size_t fewest = CountRepeated(proposal.table, key);
  for (size_t i = 0; i < columns.size(); ++i) {
    if (!IsPartOfRegister(columns[i]) && !IsCalledNumber(columns[i], proposal)) continue;
    KeyColumns more = key;
    more.insert(i);
    const size_t left = CountRepeated(proposal.table, more);
    if (left >= fewest) continue;
    fewest = left;
    best = i;
  }
  return best;
}

// The columns that a person has chosen. If many rows have the same text in them, they are only a part of the number.
KeyColumns ChosenKeyColumns(const std::vector<ColumnFacts>& columns, const Proposal& proposal,
                            size_t guessed) {
  KeyColumns chosen;
  for (size_t i = 0; i < columns.size(); ++i) {
    if (columns[i].is_chosen && IsCalledNumber(columns[i], proposal)) chosen.insert(i);
  }
  if (chosen.empty() || CountRepeated(proposal.table, chosen) * 10 > proposal.table.rows.size())
    chosen.insert(guessed);
  return chosen;
}

}  // namespace

void MakeKeyUnique(const std::vector<ColumnFacts>& columns, Proposal& proposal) {
  const auto field = std::ranges::find_if(
      proposal.fields, [&](const ProposedField& f) { return f.slot == &KeySlot(proposal); });
  if (field == proposal.fields.end() || field->columns.empty()) return;
  const auto guessed = std::ranges::find_if(
      columns, [&](const ColumnFacts& facts) { return facts.column->name == field->columns.front(); });
  KeyColumns key = ChosenKeyColumns(columns, proposal, static_cast<size_t>(guessed - columns.begin()));
  const KeyColumns chosen = key;
  if (std::ranges::all_of(key, [&](size_t i) { return OnlyCounts(*columns[i].column); })) {
    for (size_t i = 0; i < columns.size(); ++i) {
      const ProposedField* const other = proposal.FieldOf(columns[i].column->name);
      if (IsPartOfRegister(columns[i]) && (other == nullptr || !HoldsDate(*other->slot))) key.insert(i);
    }
  }
  while (CountRepeated(proposal.table, key) > kFewRepeated) {
    const std::optional<size_t> more = MostHelpful(columns, proposal, key);
    field->sure &= more && IsPartOfRegister(columns[*more]);
    if (!more) break;
    key.insert(*more);
  }
  // Numbers that begin again show that more belongs to them, unless it is a second column that is called a number.
  const bool is_needed = CountRepeated(proposal.table, chosen) > kFewRepeated;
  field->join_is_guess = std::ranges::any_of(
      key, [&](size_t i) { return !chosen.contains(i) && !(is_needed && IsPartOfRegister(columns[i])); });
  field->columns.clear();
  for (const size_t position : key) field->columns.push_back(columns[position].column->name);
}

}  // namespace symbolon::office
