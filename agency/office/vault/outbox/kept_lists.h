// Caches what the ledger has said about each status list, so that signing one needs only the changes since. All of it can be
// read from the ledger again. Only the holder of the signing lock may write.
#pragma once

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <vector>

#include "ledger/snapshot/status_runs.h"
#include "office/vault/vault.h"

namespace symbolon::office {

inline constexpr char kKeptListsSchema[] = R"(
CREATE TABLE IF NOT EXISTS kept_lists (list INTEGER PRIMARY KEY, sealed BLOB NOT NULL);
CREATE INDEX IF NOT EXISTS batches_lost ON batches (first) WHERE length(receipt) = 0;
)";

class KeptLists {
 public:
  // Get and Position ignore what was stored before the last move to a successor network, or before a batch was found lost.
  static absl::StatusOr<KeptLists> Open(Vault& vault);

  // Returns the ledger entry up to which every kept list has all changes. Without one, no list may be used.
  absl::StatusOr<std::optional<uint64_t>> Position();
  absl::Status SetPosition(uint64_t entry);
  // Statuses are packed as in the ledger's register, by their index in the list. Unused indexes count as valid.
  absl::StatusOr<std::optional<Bytes>> Get(uint64_t list);
  absl::Status Put(uint64_t list, ByteView packed);
  absl::StatusOr<std::vector<uint64_t>> Numbers();  // Returns the numbers of the cached lists, ascending.
  absl::Status Clear();
  // Updates the statuses of these attestations, and skips those of other vaults. Clears the cache if rereading is faster.
  absl::Status Apply(const ledger::StatusRuns& changes);

 private:
  KeptLists(Vault& vault, Bytes stamp);

  Vault& vault_;
  Database& database_;
  Bytes stamp_;
};

}  // namespace symbolon::office
