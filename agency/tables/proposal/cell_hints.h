#pragma once
// Guesses from their cells alone which columns hold a record's dates and numbers. A person must confirm such a guess.

#include <map>
#include <string>
#include <vector>

#include "tables/proposal/column_slots.h"
#include "tables/proposal/proposal.h"

namespace symbolon::office {

// Returns an attribute for some of the `unread` columns, by their names. No column of the proposal has it yet. The
// columns that the person has `left_out` keep their place in the order of dates, so that one wrong guess costs no other.
std::map<std::string, std::string> GuessByCells(const std::vector<const ColumnFacts*>& unread,
                                                const std::vector<const ColumnFacts*>& left_out,
                                                const Proposal& proposal);

}  // namespace symbolon::office
