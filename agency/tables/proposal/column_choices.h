#pragma once
// What a person can say that a column holds, and how such an answer changes a proposal.

#include <absl/status/status.h>

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tables/proposal/column_slots.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/question.h"

namespace symbolon::office {

// The reading of a column that says whether a record is valid.
inline constexpr std::string_view kStatusReading = "status";

struct ColumnChoice {
  std::string reading{};  // an attribute, kStatusReading, or empty if the column is not published
  // The day of a wedding is that of its registration, too.
  bool is_also_registration = false;
  // Texts of the column and their values, such as {"K", "F"}. With them, one answer settles a column and its words.
  std::vector<std::pair<std::string, std::string>> words{};
  bool fits = true;      // the column's cells look like that
  std::string answer{};  // for PersonsAnswers::columns; it has personal data
};

// Returns the choice of a reading, without any words.
ColumnChoice PlainChoice(const std::string& column, std::string_view reading, const Proposal& proposal);

// Returns all choices for a column. Those that fit its cells come first, and end with "not published".
std::vector<ColumnChoice> ChoicesFor(const ColumnFacts& facts, const Proposal& proposal,
                                     const ProposalOptions& options);

// All that a person has said about a table.
struct PersonsAnswers {
  // Each is a ColumnChoice::answer, and the oldest comes first. A later one replaces that for the same column. It also
  // takes its attribute from another column, unless both may be parts of a name or of the record's number.
  std::vector<std::string> columns{};
  Answers answers{};  // They count more than the words of a column's choice.
};

// Fails with InvalidArgument if one of `said.columns` is no choice's answer.
absl::Status ApplyAnswers(const PersonsAnswers& said, ProposalOptions& options);

// Returns the code of the country that a person has typed, as a code or as a name in any language.
std::optional<std::string> TypedCountry(const std::string& typed);

inline bool HoldsCountry(const identity::Slot& slot) {
  return slot.type == identity::ValueType::kCountry || slot.type == identity::ValueType::kPastCountry;
}

}  // namespace symbolon::office
