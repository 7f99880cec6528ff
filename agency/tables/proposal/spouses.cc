#include "tables/proposal/spouses.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "identity/catalogue/catalogue.h"
#include "tables/proposal/column_slots.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/table_sample.h"
#include "tables/text/cell_guess.h"
#include "tables/text/column_meaning.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

bool MeansName(const ColumnMeaning& meaning) {
  return meaning.what.ends_with("name") || (meaning.what.empty() && !meaning.whose.empty());
}

// The meaning of a chosen column is its attribute.
ColumnMeaning MeaningOfHeading(const ColumnFacts& facts) {
  return facts.is_chosen ? MeaningOf(facts.column->written) : facts.meaning;
}

std::string PartyOf(const ColumnMeaning& meaning) {
  return meaning.whose.empty() ? "party_1_" : "party_2_";
}

bool NamesPersonAndSpouse(const std::vector<ColumnFacts>& columns) {
  std::set<std::string> parties;
  for (const ColumnFacts& facts : columns) {
    const ColumnMeaning heading = MeaningOfHeading(facts);
    if (heading.whose.starts_with("party_")) return false;
    if (DescribesEitherParty(heading) && MeansName(heading)) parties.insert(PartyOf(heading));
  }
  return parties.size() == 2;
}

// The vocabulary's words for a party tell the sex, except those with a number, such as "Spouse 1".
std::string SexNamedBy(const SampleColumn& column) {
  const std::string heading = Folded(column.group.heading + " " + column.written);
  const ColumnMeaning meaning = MeaningOf(heading);
  if (!meaning.sure && meaning.parts < 2) return "";
  const auto is_numbered = [&](const std::string& word) {
    return absl::ascii_isdigit(word.back()) && WithPhraseReplaced(heading, word, "").has_value();
  };
  for (const Words& row : ColumnWords()) {
    if (row.meaning.starts_with("party_") && meaning.whose == row.meaning + "_" &&
        std::ranges::none_of(row.words, is_numbered))
      return row.meaning == "party_1" ? "M" : "F";
  }
  return "";
}

bool MayHoldSexes(const ColumnFacts& facts, const identity::Slot& sex) {
  constexpr size_t kMostWords = 6;
  const SampleColumn& column = *facts.column;
  if (column.filled == 0) return false;
  if (facts.meaning.what.contains("sex")) return true;
  if (column.values.size() > kMostWords) return false;
  bool sure = true;
  // A digit may count anything.
  return std::ranges::any_of(TranslateCells(column.values, sex, "", {}, sure), [](const auto& one) {
    return (one.second == "M" || one.second == "F") && !absl::ascii_isdigit(one.first.front());
  });
}

}  // namespace

bool DescribesEitherParty(const ColumnMeaning& meaning) {
  constexpr std::string_view kOfPerson[] = {
      "sex",           "birth",       "birth_date",      "birth_year",
      "birth_country", "nationality", "personal_number", "family_name_after"};
  return meaning.sure && (meaning.whose.empty() || meaning.whose == "spouse_") &&
         (MeansName(meaning) || std::ranges::count(kOfPerson, meaning.what) > 0);
}

// A register of births may have the day of the parents' wedding, and one of deaths that of the widow's.
bool HasSignOfMarriages(const std::vector<ColumnFacts>& columns, size_t rows) {
  const auto has = [&](std::string_view what) {
    return std::ranges::any_of(columns, [&](const ColumnFacts& facts) {
      return facts.meaning.whose.empty() && facts.meaning.what.contains(what) &&
             facts.column->filled * 2 > rows;
    });
  };
  return has("marriage") && !has("death") && (!has("birth") || NamesPersonAndSpouse(columns));
}

void ReadSpousesAsParties(std::vector<ColumnFacts>& columns) {
  const auto is_said_otherwise = [](const ColumnFacts& facts) {
    const ColumnMeaning heading = MeaningOfHeading(facts);
    return facts.meaning.whose.starts_with("party_") && DescribesEitherParty(heading) &&
           facts.meaning.whose != PartyOf(heading);
  };
  if (!NamesPersonAndSpouse(columns) || std::ranges::any_of(columns, is_said_otherwise)) return;
  for (ColumnFacts& facts : columns) {
    if (!facts.is_chosen && DescribesEitherParty(facts.meaning)) facts.meaning.whose = PartyOf(facts.meaning);
  }
}

void AddSexesOfSpouses(const std::vector<ColumnFacts>& columns, Proposal& proposal) {
  for (const std::string party : {"party_1_", "party_2_"}) {
    const identity::Slot& sex = *identity::FindSlot(*proposal.type, party + "sex");
    std::set<std::string> named;
    for (const ColumnFacts& facts : columns) {
      const ProposedField* const field = proposal.FieldOf(facts.column->name);
      if (field == nullptr && !facts.is_chosen && MayHoldSexes(facts, sex)) return;
      if (field != nullptr && field->slot->name.starts_with(party) && field->slot->name.contains("name"))
        named.insert(SexNamedBy(*facts.column));
    }
    named.erase("");
    if (named.size() == 1 && proposal.FieldFor(sex) == nullptr)
      proposal.Add({.slot = &sex, .constant = *named.begin(), .sure = false});
  }
}

}  // namespace symbolon::office
