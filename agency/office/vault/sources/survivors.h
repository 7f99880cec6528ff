#pragma once
// Remembers which record (the "survivor") a clerk has kept when revoking a duplicate. Releases before 0.5.0 did not
// store this.

#include <optional>
#include <vector>

#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// Both ids are those of the versions at the time of the decision.
struct SurvivorLink {
  RecordId duplicate{}, survivor{};
};

absl::Status StoreSurvivorLink(VaultWithRecords& vault, SurvivorLink link);
// Returns the newest link in which any version of this record is the duplicate.
absl::StatusOr<std::optional<SurvivorLink>> SurvivorLinkOf(VaultWithRecords& vault, RecordId id);
// Follows the links from a revoked or erased record to the first survivor that is not revoked, and returns its newest
// version. Returns nothing if there is none.
absl::StatusOr<std::optional<RecordId>> CurrentSurvivorOf(VaultWithRecords& vault, RecordId id);
absl::StatusOr<std::vector<SurvivorLink>> AllSurvivorLinks(VaultWithRecords& vault);
// Tells whether the duplicate is revoked, and has not been brought back since the decision.
absl::StatusOr<bool> IsStillDuplicate(VaultWithRecords& vault, SurvivorLink link);

}  // namespace symbolon::office
