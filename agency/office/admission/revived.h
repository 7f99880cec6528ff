#pragma once
// Recognises valid records that earlier releases may have brought back after a revocation, a suspension or an erasure.

#include <set>

#include "office/vault/vault.h"

namespace symbolon::office {

// Says why a clerk should review a valid record.
struct Doubt {
  RecordId id{};
  RecordId against{};      // the record that contradicts it, or kNoRecord
  std::string_view why{};  // docs/reference/life.md#checking-the-whole-vault lists the reasons.
};

// Returns the keys of the numbers under which FindOriginal searches. `shapes` come from KnownShapes.
absl::StatusOr<std::vector<uint64_t>> KeysOfOriginals(Vault& vault, const HeldRecord& held,
                                                      const std::vector<Bytes>& shapes);
// Looks for an ended, suspended or corrected record that this one seems to repeat. If there is none, Doubt::why is empty.
absl::StatusOr<Doubt> FindOriginal(Vault& vault, RecordId id, const HeldRecord& held);
// Tells whether a record with this first version may have been in a batch of RecoveryNotes::LostWithoutHolds.
bool MayBeOfLostBatch(const std::vector<VaultBatch>& lost, RecordId first, const identity::Record& record);
// Returns the newest versions of the records from which an earlier release has lifted a death, or several causes at once.
absl::StatusOr<std::set<RecordId>> LiftedUnasked(Vault& vault);

}  // namespace symbolon::office
