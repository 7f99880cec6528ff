#pragma once
// What somebody intends to do, and the request for a second clerk's approval of it.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "office/model/act.h"
#include "office/model/given_record.h"

namespace symbolon::office {

// Maps each act to the number of records that need no approval.
using ApprovalRules = std::map<Act, uint64_t>;

// The prefix of a line in Intent::shown that lists all values of a new record (office/publish/table_intent.h).
inline constexpr std::string_view kValuesLine = "values: ";
// The prefix of a line in Intent::shown that names an objection which the requesting clerk overrides.
inline constexpr std::string_view kOverrideLine = "overrides: ";
// The prefix of a line in Intent::shown that gives the retention period of new records.
inline constexpr std::string_view kKeepYearsLine = "keep_years=";

// The prefix of the line in Intent::shown that names the clerk whom a change of the staff concerns.
inline constexpr std::string_view kClerkLine = "clerk: ";

// Tells whether a correction is an adoption. Both kinds of adoption have the same effects in the vault.
enum class Adoption : uint8_t {
  kNone,
  kLinked,    // The ledger shows it like any correction.
  kUnlinked,  // The ledger revokes the old version without a successor, which makes the adoption stand out.
};

// The Intent::content of a correction that is an adoption.
inline constexpr char kLinkedAdoption[] = "adoption", kUnlinkedAdoption[] = "unlinked";

// Describes what somebody is about to do. An approval binds the clerk, the reason, and the intent or a table's part.
struct Intent {
  Act act = Act::kPublish;
  std::map<Act, uint64_t> counts{};  // the number of records that count towards each act's rule
  IdRanges records{};                // the affected records that the vault already has
  std::vector<std::string> shown{};  // more lines to show to the approver; they are personal data
  Bytes content{};                   // These bytes tell the intent apart from similar ones.
  // True if `records` and `shown` describe the action completely, so that it can be carried out on approval.
  bool is_whole = false;
  bool is_restricted = false;  // One of the records is restricted, so other offices may not see it.

  // Returns the intent to apply `act` to these record versions.
  static Intent Of(Act act, std::vector<RecordId> ids);
  std::string CountsText() const;  // An example is "revoke 2, erase 3".
};

// The time window of an approval rule. The rule counts the records that all clerks and system users of one office have
// acted on without approval in this window.
inline constexpr uint64_t kApprovalWindowMs = uint64_t{24} * 60 * 60 * 1000;
// A request is destroyed after this time, even if it was approved.
inline constexpr uint64_t kRequestLastsMs = 7 * kApprovalWindowMs;
inline constexpr size_t kMostRequestsOfAClerk = 100;

// What the texts of a stored intent say. Use these instead of reading Intent::shown or Intent::content.
struct RequestFacts {
  // The lines for the approver, without those of `new_records`, and without withheld grounds.
  std::vector<std::string> lines{};
  std::vector<GivenRecord> new_records{};
  // The stored lines that name overridden objections, and all others. Those of a correction are its NAME=VALUE.
  // Never show `overrides`, which still have withheld grounds.
  std::vector<std::string> overrides{}, settings{};
  Adoption adoption = Adoption::kNone;
  std::vector<std::string> accepted_doubts{};  // those among `overrides`, as in GivenRecord
  // A reinstatement lifts these causes. It and a suspension may have the clerk's file reference.
  std::string causes{}, reference{};
  // A change of the staff concerns this clerk, whose log-in had this stamp. The asker has the first part of a new passphrase.
  std::string clerk{}, clerk_stamp{}, first_part{};
};

struct ApprovalRequest {
  uint64_t number = 0;  // A request has the number of its line in the log.
  uint64_t time_ms = 0;
  Actor asker{};
  Why why{};
  Intent intent{};
  Actor approver{};      // The name is empty while the request waits.
  RequestFacts facts{};  // Approvals::Find and Approvals::Requests fill them in.
};

// Describes a request that has ended without an approval. Requests that their authors have withdrawn are not included.
struct LapsedRequest {
  uint64_t number = 0;
  uint64_t time_ms = 0;
  std::string asker;
  std::string counts;  // the number of records for each act, such as "revoke 2, erase 3"
  // The reason is rejected, too_old, causes_changed, record_ended (for example, the record was revoked or erased),
  // values_changed, record_changed, case_closed, record_restricted, record_handed_over, asker_gone, vault_restored or
  // not_needed.
  std::string why;
  IdRanges records{};  // the versions that it was asked for
  OfficeId office{};   // the asker's office

  // Returns the name of the first act in `counts`.
  std::string ActText() const { return counts.substr(0, counts.find(' ')); }
};

// Returns LapsedRequest::why as a clause, such as "its record was restricted".
std::string_view LapseInWords(std::string_view why);

// A waiting request that an intended act would end. One of another office has the number 0, and says nothing else.
struct EndangeredRequest {
  uint64_t number = 0;
  std::string asker{}, act{};
  bool is_certain = false;  // If false, that depends on details, such as the values in a table's row.
};

// Lets a person stop an act before it ends requests.
class LapseGuard {
 public:
  virtual ~LapseGuard() = default;
  // An error stops the act. The call may come from another thread, while the act's caller waits.
  virtual absl::Status Confirm(const std::vector<EndangeredRequest>& requests) const = 0;
};

// True for kAddClerk, kMoveClerk and kSetPassphrase.
bool IsStaffChange(Act act);

}  // namespace symbolon::office
