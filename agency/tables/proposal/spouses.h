#pragma once
// Finds the two parties of a marriage among a table's columns, and their sexes.

#include <string_view>
#include <vector>

#include "tables/proposal/column_slots.h"
#include "tables/proposal/proposal.h"
#include "tables/text/column_meaning.h"

namespace symbolon::office {

// These answers to the question for the first party's sex give the sexes of both parties in all rows.
inline constexpr std::string_view kSexesOfCouples[] = {"all:M,F", "all:F,M"};

// Whether a heading such as "Sex" or "Spouse surname" describes a person, without saying which party of a marriage.
bool DescribesEitherParty(const ColumnMeaning& meaning);

// Whether a table that also fits births or deaths has the headings of marriages.
bool HasSignOfMarriages(const std::vector<ColumnFacts>& columns, size_t rows);

// An index of marriages has one person's columns, and then those of the "spouse". Reads them as the first and the second party's.
void ReadSpousesAsParties(std::vector<ColumnFacts>& columns);

// Gives a party without a column for the sex the one that the headings of their names tell, as "Groom" and "Wife" do.
// It does nothing while an unused column may have sexes.
void AddSexesOfSpouses(const std::vector<ColumnFacts>& columns, Proposal& proposal);

}  // namespace symbolon::office
