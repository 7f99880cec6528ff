#pragma once
// Stores the rules by which an office demands a second clerk's approval, and the requests that wait for one.
// Everything that changes or hands out records for a person calls Permit first.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "office/model/act.h"
#include "office/model/approval.h"
#include "office/rules/authorize.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

struct StoredRules {
  ApprovalRules all{};
  ApprovalRules
      exempting_unnamed{};  // These of them do not bind the service's callers without a named token.
};

class Approvals {
 public:
  Approvals(VaultWithSearch& vault, uint64_t now_ms);

  absl::StatusOr<StoredRules> AllRules();
  // Returns the rules without those that exempt the actor.
  absl::StatusOr<ApprovalRules> Rules();
  // Requires approval when `act` affects more than `above` records, or removes the rule if `above` is empty. Setting
  // a rule fails with FailedPrecondition if there are fewer than two clerks.
  absl::Status SetRule(Act act, std::optional<uint64_t> above, bool exempts_unnamed = false);

  // Succeeds if the rules allow the intended action, or a clerk has approved it. The log's author then has the approver and the request,
  // which the caller must use up (approval_use.h). Otherwise the call stores a request and fails with
  // `approval_needed`, or fails with `login_needed` or `named_token_needed` if the actor cannot make requests. Connectors (automatic
  // importers) need no approval. Nobody may change records outside their jurisdiction, which is their office and the
  // offices below it. A request to revoke a duplicate fails with `request_waits` if other requests revoke every
  // record that could be kept. `keyed` is stored with a request that its approver will carry out.
  absl::Status Permit(const Intent& wanted, std::optional<KeyedAct> keyed = {});
  // Tells whether the actor has an approval that covers this run of a table. It changes nothing.
  absl::StatusOr<bool> CoverTable(const Intent& intent);

  // Stores a request whatever the rules say, and returns its number. Whoever approves it must carry it out, and
  // delete it.
  absl::StatusOr<uint64_t> Demand(const Intent& intent);
  absl::Status Delete(uint64_t number);
  // Ends a request that can no longer be carried out, unless it has ended already. `why` is as in LapsedRequest.
  absl::Status Lapse(uint64_t number, std::string_view why);

  // Lists the requests, the oldest first. This and the following functions see only the actor's jurisdiction.
  absl::StatusOr<std::vector<ApprovalRequest>> Requests(size_t most = SIZE_MAX);
  // Lists at most 100 requests that ended without being carried out, the newest first. Only an actor with access to
  // the whole vault sees other people's requests.
  absl::StatusOr<std::vector<LapsedRequest>> Lapsed();
  // Returns how a request has ended, if the actor may know that. Of another office's request about a record of the
  // actor's jurisdiction, it returns only `why`.
  absl::StatusOr<std::optional<LapsedRequest>> FindLapsed(uint64_t number);
  // If the request no longer waits, it fails with a text that says why, as far as FindLapsed knows. The reason is
  // `values_changed`, `record_changed`, or else `no_such_request` (NotFound).
  absl::StatusOr<ApprovalRequest> Find(uint64_t number);
  // Approves a request. Any clerk or service with a named token may do so, except the requester (`own_request`).
  absl::Status Approve(uint64_t number);
  // Rejects a request. Any clerk or service with a named token may do so. Unless the requester rejects it, the
  // request appears in the requester's Lapsed() list, and its draft is kept.
  absl::Status Reject(uint64_t number);

 private:
  // These run within the caller's transaction.
  absl::StatusOr<std::vector<ApprovalRequest>> LoadFirst(size_t most = SIZE_MAX);
  absl::StatusOr<ApprovalRequest> Load(uint64_t number);
  absl::Status Store(const ApprovalRequest& request);
  // Fails unless the actor may act on all the records. Returns whether the request must be hidden from other offices.
  absl::StatusOr<bool> CheckRecords(const Intent& intent);
  // Returns the key under which the acting office's uses of `act` are counted.
  std::string TallyName(Act act) const;
  // Returns true if no rule covers the action, and no stored request needs to be handled first.
  absl::StatusOr<bool> IsUnregulated(const Intent& intent);
  absl::StatusOr<ApprovalState> ReadState();
  // Deletes the request if its act was interrupted, and `intent` resumes that act.
  absl::Status DeleteIfResumed(const ApprovalRequest& request, const Intent& intent);
  // Adds the action's records to the counts that are compared with the rules' limits.
  absl::Status Count(const Intent& intent);
  // Stores and logs a request, and returns its number. Fails if the actor has too many requests in `waiting`.
  absl::StatusOr<uint64_t> Ask(const Intent& intent, const std::vector<ApprovalRequest>& waiting,
                               const std::string& why);
  // Fails unless the actor is a logged-in clerk or a service with a named token. `otherwise` is the error text for
  // other actors.
  absl::Status CheckIsNamed(const std::string& otherwise);

  VaultWithSearch& vault_;
  Database& database_;
  uint64_t now_ms_;
};

// Returns whether a request of any office would change this version. A request about a restricted record never counts.
absl::StatusOr<bool> HasRequestToChange(VaultWithSearch& vault, RecordId version);

// Checks the approval rules for printing or exporting these versions, and logs the action. Call it before anything is
// written.
absl::Status HandOut(VaultWithSearch& vault, Act act, const std::vector<RecordId>& ids,
                     const std::string& form, ByteView content = "");

// Prefetches what decides whether this actor needs an approval. Use it within a ReadScope.
void ExpectPermission(VaultWithSearch& vault, const Actor& actor);

}  // namespace symbolon::office
