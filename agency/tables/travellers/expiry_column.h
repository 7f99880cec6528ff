#pragma once
// Reads the expiry dates in one column of a list, by the rules for a register's dates (proposal/date_guess.h). Unlike there,
// a year may have two digits.

#include <absl/status/status.h>

#include <set>
#include <string>
#include <vector>

#include "tables/proposal/date_guess.h"
#include "tables/travellers/list_tables.h"

namespace symbolon::office {

// Tells whether a cell is a whole date, in any order of day and month.
bool IsListedDate(const std::string& text);

class ExpiryColumn {
 public:
  // `texts` are the column's dates. The table's dates of birth help to find the order of day and month.
  ExpiryColumn(const ListTable& table, size_t column, const std::set<std::string>& texts);

  // Returns all days that the text may mean, as YYYY-MM-DD.
  std::set<std::string> DaysOf(const std::string& text) const;
  // Adds the question "date:COLUMN" if the reading decides whether a passport has expired, and follows its answer.
  absl::Status Ask(const ListOptions& options, TravellerList& list);

 private:
  SampleColumn column_;
  std::vector<DateReading> readings_;
  DateReading day_numbers_;
  bool is_answered_ = false;
};

// Tells whether some of the days are over, but not all.
inline bool MayHaveExpired(const std::set<std::string>& days, const std::string& today) {
  return !days.empty() && *days.begin() < today && *days.rbegin() >= today;
}

}  // namespace symbolon::office
