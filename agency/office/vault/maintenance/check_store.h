#pragma once
// Gives the checks of a whole vault what they read, and keeps their progress.

#include <optional>
#include <vector>

#include "office/vault/database/database.h"
#include "office/vault/vault.h"

namespace symbolon::office {

struct VersionOutline {
  RecordId id{};
  uint64_t number_key = 0;
  bool has_left_number = false;  // It has ended, and no successor has its number.
  bool was_corrected_by_hand = false;
};

class CheckStore {
 public:
  explicit CheckStore(Vault& vault);

  // These keep the version at which an interrupted check goes on.
  absl::StatusOr<std::optional<uint64_t>> Position();
  absl::Status SetPosition(RecordId next);
  absl::Status ClearPosition();
  // These keep whether the actor's office has reread the earlier seals in OpenCRVS.
  absl::StatusOr<bool> HasReadSeals();
  absl::Status NoteSealsRead();
  // These keep the first id of the batch up to which the vault has no card or visa among its travel documents.
  absl::StatusOr<RecordId> LastBatchWithoutCards();
  absl::Status NoteBatchWithoutCards(RecordId first);
  // Returns the versions from `first` to before `end`.
  absl::StatusOr<std::vector<VersionOutline>> Versions(RecordId first, RecordId end);
  // Returns the keys under which a version was filed earlier.
  absl::StatusOr<std::vector<uint64_t>> FormerNumberKeys(RecordId version);
  // Returns the records that have a cause of suspension, from this merged vault's first record on.
  absl::StatusOr<std::vector<RecordId>> WithCausesFrom(const MergedVault& merged);

 private:
  Vault& vault_;
  Database& database_;
};

}  // namespace symbolon::office
