#pragma once
// Checks the passports of a passenger or crew list by their numbers, each at the office of its issuing state
// (docs/reference/traveller-lists.md).

#include <absl/status/statusor.h>

#include <string>
#include <string_view>
#include <vector>

#include "client/observer.h"
#include "client/verify/paper_checker.h"
#include "client/visas/visa_query.h"
#include "tables/travellers/read_list.h"

namespace symbolon::office {

// Reads the files as ReadTravellerList does, with today's date. Of a file that is too large, only the start is read.
absl::StatusOr<TravellerList> ReadTravellerFiles(const std::vector<std::string>& paths, ListOptions options);

// Tells whether the file looks like a traveller list. Returns false if it is unreadable, or readable only once like a
// pipe.
bool IsTravellerFile(const std::string& path);

// How many look-up queries checking a list would take.
struct ListPlan {
  size_t passports = 0;                     // distinct passports that have a number and a state
  std::vector<passports::Queries> queries;  // States without an office to ask have no entry.

  size_t at_most() const;  // Returns an upper bound on the total number of queries.
};

// Counts the queries that a check would take, without asking any office. Fails with FailedPrecondition while the user
// has yet to answer questions about how to read the list.
absl::StatusOr<ListPlan> PlanListCheck(const TravellerList& list, const std::string& purpose,
                                       PaperChecker& checker);

// What is known of one passport, from the worst to the best.
enum class ListAnswer : uint8_t {
  kNotValid,       // revoked or suspended
  kNotFound,       // the office has answered, and has no record with this number
  kExpired,        // the number matches, but the expiry date on the list has passed
  kNotChecked,     // nothing is known
  kNumberMatches,  // a valid record has this number. That confirms neither the name nor who holds the passport.
};
inline constexpr ListAnswer kListAnswers[] = {ListAnswer::kNotValid, ListAnswer::kNotFound,
                                              ListAnswer::kExpired, ListAnswer::kNotChecked,
                                              ListAnswer::kNumberMatches};

// A line of the report: a passport, or a traveller who has none.
struct CheckedDocument {
  ListedDocument document{};
  ListAnswer answer = ListAnswer::kNotChecked;
  std::string_view reason{};     // a code from docs/reference/traveller-lists.md
  passports::Finding finding{};  // empty if the list has too little data for a look-up
  bool shared = false;           // the list also has this passport under another name
  // What the answer takes for granted, if the list can be read in another way: the "state", "number" or "expiry" of a second
  // reading, or that the document is a "card" or a "visa".
  std::string_view doubt{};
};

// What is known of one traveller, from the worst to the best. The report has this order.
enum class TravellerResult : uint8_t {
  kNotValid,          // A passport or the eVisa is revoked or suspended.
  kNotFound,          // An office has no record of a passport.
  kExpired,           // A passport or the eVisa has expired, or will have by the arrival.
  kVisaNotConfirmed,  // The eVisa starts after the arrival, or the state does not confirm a visa that the list names.
  kConflict,          // Two offices disagree, or the list has a passport under two names.
  kNoEvisa,           // No valid eVisa was found. The traveller may need none, or have another kind of visa.
  kNotChecked,     // Nothing is known of a passport or of the eVisa.
  kNumberMatches,  // All passport numbers match, and the eVisa is valid if it was asked for.
};
inline constexpr TravellerResult kTravellerResults[] = {
    TravellerResult::kNotValid,         TravellerResult::kNotFound,     TravellerResult::kExpired,
    TravellerResult::kVisaNotConfirmed, TravellerResult::kConflict,     TravellerResult::kNoEvisa,
    TravellerResult::kNotChecked,       TravellerResult::kNumberMatches};

struct CheckedTraveller {
  size_t index = 0;                             // the traveller's position in the list
  ListAnswer answer = ListAnswer::kNotChecked;  // the lowest ListAnswer among the documents
  std::vector<CheckedDocument> documents{};     // at least one

  std::optional<visas::VisaAnswer> visa{};  // It is set only if visas were asked for.
  std::string visa_day{};                   // the day of arrival for which `visa` holds

  // The worst that is known of the passports and the eVisa. Every form of the report goes by it.
  TravellerResult result = TravellerResult::kNotChecked;
  bool is_decided_by_visa = false;  // The eVisa's result is worse than that of the passports.

  // Tells whether an officer should stop the traveller.
  bool has_problem() const { return result < TravellerResult::kNoEvisa; }
};

// The result of a whole list.
enum class ListOutcome : uint8_t {
  kStop,          // Somebody has a problem.
  kIncomplete,    // Somebody is not confirmed, or is missing from the list.
  kNumbersMatch,  // Everybody has the result kNumberMatches.
};
ListOutcome OutcomeOfList(const TravellerList& list, const std::vector<CheckedTraveller>& checked);

// Checks all passports, which counts against the look-up quotas. The worst result comes first; otherwise the list's
// order is preserved. `observer` gets the progress in travellers, on any thread. Fails with FailedPrecondition while
// the list has open questions.
absl::StatusOr<std::vector<CheckedTraveller>> CheckTravellers(const TravellerList& list,
                                                              passports::AskOptions options,
                                                              PaperChecker& checker,
                                                              const Observer& observer);

// Adds the results of CheckListedVisas with their days, and sorts the report again.
void AddVisas(const TravellerList& list, const std::vector<std::optional<visas::VisaAnswer>>& answers,
              const std::vector<std::string>& days, std::vector<CheckedTraveller>& checked);

// The two offline steps of CheckTravellers. PassportsToAsk lists the passports to look up, the doubtful readings last,
// and SortFindings builds the report from one finding per passport.
std::vector<passports::Passport> PassportsToAsk(const TravellerList& list);
std::vector<CheckedTraveller> SortFindings(const TravellerList& list,
                                           std::vector<passports::Finding> findings);

}  // namespace symbolon::office
