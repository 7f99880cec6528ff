#pragma once
// Asks whether an eVisa exists for a passport, without the printed visa. Only the issuer can answer, from its private
// records (docs/guides/visas.md).

#include <absl/status/statusor.h>

#include <span>
#include <string>
#include <variant>
#include <vector>

#include "client/field_list.h"
#include "client/profile/profile.h"

namespace symbolon::visas {

inline constexpr size_t kMostQueriesInCall = 1000;

// This is personal data.
struct VisaQuery {
  std::string state{};       // the passport's issuing state, in two or three letters
  std::string number{};      // Letter case, spaces and punctuation do not count.
  std::string birth_date{};  // YYYY-MM-DD, with XX for unknown parts
  SYMBOLON_FIELDS(state, number, birth_date);
};

// The possible answers. kAskTheState means that no valid eVisa was found; the traveller may need no visa, or have
// another kind of visa.
inline constexpr char kValid[] = "valid", kAskTheState[] = "ask_the_state", kNotChecked[] = "not_checked";

struct VisaAnswer {
  std::string answer = kNotChecked;  // kValid, kAskTheState or kNotChecked
  std::string reason{};              // The service sends its callers no reason code about a visa.
  // With the reason "bad_input", this may name the member of VisaQuery that is at fault.
  std::string unreadable{};
  // With kValid, these are the categories of the valid visas, joined by "; ".
  Omittable<std::string> category{};
  SYMBOLON_FIELDS(answer, reason, unreadable, category);
};

// Returns the query in canonical form, or the answer for a query that cannot be read.
std::variant<VisaQuery, VisaAnswer> ReadVisaQuery(const VisaQuery& query);

// Returns the answer as a sentence in English, with the category.
std::string SentenceOf(const VisaAnswer& answer);

// Returns the date in this machine's time zone, as YYYY-MM-DD.
std::string LocalDay(uint64_t time_ms);
// These two functions return the canonical form of user input, or fail with InvalidArgument. Empty input stays empty.
absl::StatusOr<std::string> ReadArrivalDay(const std::string& text);
absl::StatusOr<std::string> ReadDestination(const std::string& text);

// Sends at most kMostQueriesInCall queries to the service of `destination`, and returns the answers in the same order.
absl::StatusOr<std::vector<VisaAnswer>> AskVisaService(const VisaService& service,
                                                       const std::string& destination,
                                                       std::span<const VisaQuery> queries,
                                                       const std::string& day);

}  // namespace symbolon::visas
