#pragma once
// Reads a column of expiry dates in a passenger or crew list. The date format is guessed as for other tables
// (proposal/date_guess.h), except that two-digit years are allowed.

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
  // Adds the question "date:COLUMN" to `list` if a passport has expired under one possible date format but not under
  // another. Applies the user's answer, if any.
  absl::Status Ask(const ListOptions& options, TravellerList& list);

 private:
  SampleColumn column_;
  // The date formats that the column may have.
  std::vector<DateReading> readings_;
  // The format for cells that hold a spreadsheet's serial day number.
  DateReading day_numbers_;
  bool is_answered_ = false;
};

// Whether some of the days, but not all, are before `today`.
inline bool MayHaveExpired(const std::set<std::string>& days, const std::string& today) {
  return !days.empty() && *days.begin() < today && *days.rbegin() >= today;
}

}  // namespace symbolon::office
