#pragma once
// Stores the rules by which an office demands a second clerk's approval, and the requests that wait for one. Everything that
// changes or hands out records for a person calls Permit first.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "office/model/act.h"
#include "office/model/approval.h"
#include "office/rules/authorize.h"
#include "office/vault/vault.h"

namespace symbolon::office {

class Approvals {
 public:
  Approvals(Vault& vault, uint64_t now_ms);

  absl::StatusOr<ApprovalRules> Rules();
  // Sets a rule, or lifts it if `above` is empty. Setting one fails with FailedPrecondition without two clerks.
  absl::Status SetRule(Act act, std::optional<uint64_t> above);

  // Succeeds if the rules allow the intent or a clerk has approved it. That uses up the approval, and the log names the
  // approver from then on. Otherwise it stores a request and fails with `approval_needed`, or fails with `login_needed` for
  // an actor who cannot ask. Connectors need no approval. Nobody may change records outside the jurisdiction.
  absl::Status Permit(const Intent& wanted);

  // Stores a request whatever the rules say, and returns its number. Whoever approves it must carry it out, and delete it.
  absl::StatusOr<uint64_t> Demand(const Intent& intent);
  absl::Status Delete(uint64_t number);

  // Lists the requests, the oldest first. This and the following functions see only the actor's jurisdiction.
  absl::StatusOr<std::vector<ApprovalRequest>> Requests(size_t most = SIZE_MAX);
  // Lists at most 100 lapsed requests, the newest first. Only an actor with the whole vault gets those of others.
  absl::StatusOr<std::vector<LapsedRequest>> Lapsed();
  // Fails with NotFound if the request no longer waits.
  absl::StatusOr<ApprovalRequest> Find(uint64_t number);
  // Any clerk or named token may approve, except the one who has asked (`own_request`).
  absl::Status Approve(uint64_t number);
  // Any clerk or named token may reject. If somebody else has asked, they find the request in Lapsed, and keep its draft.
  absl::Status Reject(uint64_t number);

 private:
  // These run within the caller's transaction.
  absl::StatusOr<std::vector<ApprovalRequest>> LoadFirst(size_t most = SIZE_MAX);
  absl::StatusOr<ApprovalRequest> Load(uint64_t number);
  absl::Status Store(const ApprovalRequest& request);
  absl::StatusOr<bool> CheckRecords(const Intent& intent);
  std::string TallyName(Act act) const;
  absl::StatusOr<bool> IsUnregulated(const Intent& intent);
  absl::StatusOr<ApprovalState> ReadState();
  absl::Status Count(const Intent& intent);
  absl::StatusOr<uint64_t> Ask(const Intent& intent, const std::vector<ApprovalRequest>& waiting,
                               const std::string& why);
  absl::Status CheckIsNamed(const std::string& otherwise);

  Vault& vault_;
  Database& database_;
  uint64_t now_ms_;
};

// Call it in the transaction that changes a record's causes. All offices' requests to reinstate this version lapse, and so
// do those to suspend it for an `added` cause. Other suspensions and revocations are still needed.
absl::Status EndOutdatedRequests(Vault& vault, RecordId version, const Causes& added);

// Permits and logs that these versions are printed or exported. Call it before anything is written.
absl::Status HandOut(Vault& vault, Act act, const std::vector<RecordId>& ids, const std::string& form,
                     ByteView content = "");

}  // namespace symbolon::office
