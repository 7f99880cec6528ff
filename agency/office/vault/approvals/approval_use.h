#pragma once
// Uses up approved requests. A request stays until its change is stored, so that no crash leaves an approved act both undone
// and unmentioned. Approvals::Permit puts the request's number into the log's author. For the number 0, which stands for no
// request, these functions only run `store`.

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>

#include <cstdint>

#include "office/vault/log/vault_with_log.h"

namespace symbolon::office {

// Deletes the request within the transaction that stores its change. Fails with `no_such_request` if somebody has rejected or
// used it since it was permitted.
absl::Status UseUpApproval(VaultWithLog& vault, uint64_t request);
// Does that, and runs `store` in the same transaction.
absl::Status StoreApproved(VaultWithLog& vault, uint64_t request, absl::FunctionRef<absl::Status()> store);
// Works like StoreApproved for a change that can no longer be stopped, so it does not matter whether the request still waits.
absl::Status FinishApproved(VaultWithLog& vault, uint64_t request, absl::FunctionRef<absl::Status()> store);

// Marks the request of an act that takes many transactions, so that a run which resumes the act can replace the request.
absl::Status BeginApproved(VaultWithLog& vault, uint64_t request);
absl::StatusOr<bool> IsBegun(VaultWithLog& vault, uint64_t request);

// Deletes the request and that mark, but not its draft. It needs a transaction.
absl::Status DeleteRequest(Database& database, uint64_t request);

}  // namespace symbolon::office
