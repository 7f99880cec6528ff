#pragma once
// Recognises valid records that earlier software releases may have wrongly republished or reinstated after a
// revocation, a suspension or an erasure.

#include <set>

#include "office/vault/vault.h"

namespace symbolon::office {

// Says why a clerk should review a valid record.
struct Doubt {
  RecordId id{};
  RecordId against{};      // the record that contradicts `id`, or kNoRecord
  std::string_view why{};  // docs/reference/life.md#checking-the-whole-vault lists the reasons.
};

// Returns the index keys of the register numbers that FindOriginal searches for. `shapes` are the separator patterns of
// the vault's numbers (KnownShapes).
absl::StatusOr<std::vector<uint64_t>> KeysOfOriginals(Vault& vault, const HeldRecord& held,
                                                      const std::vector<Bytes>& shapes);
// Looks for a revoked, erased, suspended or corrected record that record `id` seems to repeat. Doubt::why is empty if
// nothing is found.
absl::StatusOr<Doubt> FindOriginal(Vault& vault, RecordId id, const HeldRecord& held);
// Whether the record, whose first version is `first`, may have been in one of the `lost` batches. These are batches
// that an earlier release revoked because the vault lacked them (RecoveryNotes::LostWithoutHolds).
bool MayBeOfLostBatch(const std::vector<VaultBatch>& lost, RecordId first, const identity::Record& record);
// Returns the newest versions of the records for which an earlier release lifted a suspension for death, or several
// causes of suspension at once.
absl::StatusOr<std::set<RecordId>> FindWronglyReinstated(Vault& vault);

}  // namespace symbolon::office
