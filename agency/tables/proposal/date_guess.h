#pragma once
// How the dates of a table are written: the order of day and month, the calendar, and day numbers.

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "identity/canonical/date.h"
#include "tables/proposal/table_sample.h"

namespace symbolon::office {

struct DateReading {
  std::string format;  // for a mapping file; empty if the column has no dates
  identity::Calendar calendar = identity::Calendar::kGregorian;

  // These convert to and from an answer such as "DD/MM/YYYY buddhist". Named returns nullopt for other texts, such as
  // "other".
  std::string Name() const;
  static std::optional<DateReading> Named(const std::string& name);
  // Parses a date. `format` must not be empty.
  identity::Canonical<Bytes> Read(const std::string& text) const;
};

struct DateGuess : DateReading {
  // The readings that fit this column, taken alone. The first is the guess.
  std::vector<DateReading> readings{};
  bool sure = true;             // 03/04/2024 alone does not tell which is the month
  bool may_be_numbers = false;  // 45343 is a date only if the name of its column says so
};

// What is known beside the cells.
struct DateHints {
  std::string country;   // the office's country, in alpha-3; may be empty
  int current_year = 0;  // 0: not known
};

// Returns a guess for each column. The columns are compared, because a program writes all its dates alike.
std::vector<DateGuess> GuessDates(const TableSample& table, const DateHints& hints);

// Returns the question about a column, with the answer if there is one. Any format and calendar of a mapping file is taken.
absl::StatusOr<Question> DateQuestion(const SampleColumn& column, const DateGuess& guess,
                                      const Answers& answers);

}  // namespace symbolon::office
