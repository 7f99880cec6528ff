#pragma once
// Foresees which waiting requests an act would end, and asks the author's LapseGuard about them. Without a guard, or
// without such a request, these functions succeed.

#include <absl/status/status.h>

#include <string>

#include "office/model/approval.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Call this before the present author carries out an intent, or restricts its records.
absl::Status AskBeforeLapse(VaultWithSearch& vault, const Intent& intent);
// Call this before an approval carries the request out.
absl::Status AskBeforeLapse(VaultWithSearch& vault, const ApprovalRequest& approved);
// Call this before a clerk is removed, moved or given a new passphrase.
absl::Status AskBeforeLapseOfClerk(VaultWithSearch& vault, const std::string& name);

}  // namespace symbolon::office
