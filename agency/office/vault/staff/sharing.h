#pragma once
// Converts a vault so that several offices can share it, and changes those offices.

#include <absl/status/statusor.h>

#include <vector>

#include "office/model/organization.h"
#include "office/vault/database/upgrade_progress.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Converts the vault to kSharedFormat, unless it has that format. It needs a transaction.
absl::Status BeginSharing(VaultWithSearch& vault);
// Indexes the log lines that older releases have written, in steps. Each line is indexed under the current office of
// its actor.
absl::Status CompleteLogIndex(VaultWithSearch& vault, UpgradeProgress* progress = nullptr);

// Adds or updates the offices in `rows` atomically. From then on, the web interface asks for a log-in.
absl::StatusOr<ImportedOffices> ImportOffices(VaultWithSearch& vault, const std::vector<OfficeRow>& rows);
// Fails with FailedPrecondition if it would change how a type is numbered after an office has got records.
absl::Status SetOfficePolicy(VaultWithSearch& vault, const OfficePolicy& policy);

}  // namespace symbolon::office
