#pragma once
// Guesses how a table writes its dates: the order of day and month, the calendar, and whether they are a spreadsheet's
// serial day numbers.

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "identity/canonical/date.h"
#include "tables/proposal/table_sample.h"

namespace symbolon::office {

// One way to interpret the dates of a column.
struct DateReading {
  std::string format;  // in the syntax of a mapping file; empty if the column has no dates
  identity::Calendar calendar = identity::Calendar::kGregorian;

  // These convert to and from an answer such as "DD/MM/YYYY buddhist". Named returns nullopt for other texts, such as
  // "other".
  std::string Name() const;
  static std::optional<DateReading> Named(const std::string& name);
  // Parses a date. `format` must not be empty.
  identity::Canonical<Bytes> Read(const std::string& text) const;
};

struct DateGuess : DateReading {
  // The interpretations that fit this column, ignoring other columns. The best guess comes first.
  std::vector<DateReading> readings{};
  // False if the dates are ambiguous, as 03/04/2024 is.
  bool sure = true;
  // True if the cells may be plain numbers: 45343 is a date only if the column's name says so.
  bool may_be_numbers = false;
};

// Context from outside the table that helps the guess.
struct DateHints {
  std::string country;   // the office's country, in alpha-3; may be empty
  int current_year = 0;  // 0 if unknown
};

// Returns a guess for each column. The columns are compared, because a program writes all its dates alike.
std::vector<DateGuess> GuessDates(const TableSample& table, const DateHints& hints);

// Builds the question that asks the user for a column's date format, and fills in its answer from `answers`, if any.
// The answer may be any format and calendar that a mapping file allows.
absl::StatusOr<Question> DateQuestion(const SampleColumn& column, const DateGuess& guess,
                                      const Answers& answers);

}  // namespace symbolon::office
