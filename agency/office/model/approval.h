#pragma once
// What somebody intends to do, and the request for a second clerk's approval of it.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "office/model/act.h"

namespace symbolon::office {

// Maps each act to the number of records that need no approval.
using ApprovalRules = std::map<Act, uint64_t>;

// The prefix of a line in Intent::shown that lists all values of a new record (office/publish/table_intent.h).
inline constexpr std::string_view kValuesLine = "values: ";
// The prefix of a line in Intent::shown that names an objection which the requesting clerk overrides.
inline constexpr std::string_view kOverrideLine = "overrides: ";
// The prefix of a line in Intent::shown that gives the retention period of new records.
inline constexpr std::string_view kKeepYearsLine = "keep_years=";

// Describes what somebody is about to do. An approval binds the clerk, the reason, and Binding() or a table's part.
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
  bool HasLine(std::string_view prefix) const;
  // Returns what an approval binds: the intent without the lines that merely describe records, and without those that
  // begin with one of `ignored`. Waiting requests contain the other lines, so their wording must never change.
  Intent Binding(const std::vector<std::string_view>& ignored = {}) const;
};

// The time window of an approval rule. The rule counts the records that all clerks and system users of one office have
// acted on without approval in this window.
inline constexpr uint64_t kApprovalWindowMs = uint64_t{24} * 60 * 60 * 1000;
// A request is destroyed after this time, even if it was approved.
inline constexpr uint64_t kRequestLastsMs = 7 * kApprovalWindowMs;
inline constexpr size_t kMostRequestsOfAClerk = 100;

struct ApprovalRequest {
  uint64_t number = 0;  // A request has the number of its line in the log.
  uint64_t time_ms = 0;
  Actor asker{};
  Why why{};
  Intent intent{};
  Actor approver{};  // The name is empty while the request waits.
};

// Describes a request that has ended without an approval. Requests that their authors have withdrawn are not included.
struct LapsedRequest {
  uint64_t number = 0;
  uint64_t time_ms = 0;
  std::string asker;
  std::string counts;  // the number of records for each act, such as "revoke 2, erase 3"
  // The reason is rejected, too_old, causes_changed, record_ended (for example, the record was revoked or erased),
  // record_changed, case_closed, record_restricted, record_handed_over, asker_gone, vault_restored or not_needed.
  std::string why;
};

}  // namespace symbolon::office
