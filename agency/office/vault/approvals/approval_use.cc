#include "office/vault/approvals/approval_use.h"

#include <fmt/format.h>

#include <string>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/staff/drafts.h"
#include "office/vault/staff/keyed_acts.h"

namespace symbolon::office {
namespace {

// The mark is a setting, because older releases refuse a request with further fields.
std::string MarkOfBegun(uint64_t request) {
  return fmt::format("begun {}", request);
}

}  // namespace

absl::Status UseUpApproval(VaultWithLog& vault, uint64_t request) {
  if (request == 0) return absl::OkStatus();
  Database& database = vault.storage().database();
  ASSIGN_OR_RETURN(const bool waits, database.HasRow("SELECT 1 FROM requests WHERE line = ?", request));
  if (!waits)
    return WithReason(
        absl::FailedPreconditionError(fmt::format(
            "not done: request {} was rejected or carried out by somebody else just now", request)),
        "no_such_request");
  RETURN_IF_ERROR(KeyedActs(vault).NoteCarriedOut(request));
  RETURN_IF_ERROR(DestroyDraftOfRequest(database, request));
  return DeleteRequest(database, request);
}

absl::Status StoreApproved(VaultWithLog& vault, uint64_t request, absl::FunctionRef<absl::Status()> store) {
  if (request == 0) return store();
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  RETURN_IF_ERROR(UseUpApproval(vault, request));
  RETURN_IF_ERROR(store());
  return transaction.Commit();
}

absl::Status FinishApproved(VaultWithLog& vault, uint64_t request, absl::FunctionRef<absl::Status()> store) {
  if (request == 0) return store();
  Database& database = vault.storage().database();
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  RETURN_IF_ERROR(DestroyDraftOfRequest(database, request));
  RETURN_IF_ERROR(DeleteRequest(database, request));
  // If the request has ended meanwhile, its asker must not read that it was not carried out.
  RETURN_IF_ERROR(RemoveLapseNote(database, request));
  RETURN_IF_ERROR(store());
  return transaction.Commit();
}

absl::Status BeginApproved(VaultWithLog& vault, uint64_t request) {
  if (request == 0) return absl::OkStatus();
  return Settings(vault.storage().database()).Set(MarkOfBegun(request), uint64_t{1});
}

absl::StatusOr<bool> IsBegun(VaultWithLog& vault, uint64_t request) {
  return Settings(vault.storage().database()).Has(MarkOfBegun(request));
}

absl::Status DeleteRequest(Database& database, uint64_t request) {
  RETURN_IF_ERROR(Settings(database).Remove(MarkOfBegun(request)));
  return database.Run("DELETE FROM requests WHERE line = ?", request);
}

}  // namespace symbolon::office
