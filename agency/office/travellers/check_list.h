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

// Tells whether the file looks like a traveller list. Returns false if it is unreadable, or readable only once like a pipe.
bool IsTravellerFile(const std::string& path);

// What a check would cost.
struct ListPlan {
  size_t passports = 0;                     // distinct passports that have a number and a state
  std::vector<passports::Queries> queries;  // none for a state without an office

  size_t at_most() const;  // Returns an upper bound on the total number of queries.
};

// Returns what a check would cost, without asking any office. Fails with FailedPrecondition while the list
// has open questions.
absl::StatusOr<ListPlan> PlanListCheck(const TravellerList& list, const std::string& purpose,
                                       PaperChecker& checker);

// The report sorts the answers in this order.
enum class ListAnswer : uint8_t {
  kNotValid,       // revoked or suspended
  kNotFound,       // the office has answered, and has no record with this number
  kExpired,        // the number matches, but the date on the list is over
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
  passports::Finding finding{};  // empty if the list does not say enough to ask
  bool shared = false;           // the list has it under another name, too
};

struct CheckedTraveller {
  size_t index = 0;                             // the traveller's position in the list
  ListAnswer answer = ListAnswer::kNotChecked;  // the lowest ListAnswer among the documents
  std::vector<CheckedDocument> documents{};     // at least one

  std::optional<visas::VisaAnswer> visa{};  // It is set only if visas were asked for.
  bool has_bad_visa = false;  // The state objects to the visa, or does not confirm one that the list names.

  // An expired or shared passport that the list itself shows also counts as a problem.
  bool has_problem() const;
};

// Checks all passports, which counts against the look-up quotas. Problems come first, and otherwise the list's order stays.
// Progress counts travellers, and comes from any thread. Fails with FailedPrecondition while the list has open questions.
absl::StatusOr<std::vector<CheckedTraveller>> CheckTravellers(const TravellerList& list,
                                                              passports::AskOptions options,
                                                              PaperChecker& checker,
                                                              const Observer& observer);

// Adds the results of CheckListedVisas, and sorts the report again.
void AddVisas(const TravellerList& list, const std::vector<std::optional<visas::VisaAnswer>>& answers,
              std::vector<CheckedTraveller>& checked);

// These are the offline steps of CheckTravellers: listing the passports, and making the report from one finding for each.
std::vector<passports::Passport> PassportsToAsk(const TravellerList& list);
std::vector<CheckedTraveller> SortFindings(const TravellerList& list,
                                           std::vector<passports::Finding> findings);

}  // namespace symbolon::office
