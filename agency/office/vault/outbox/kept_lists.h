// Caches the ledger's statuses for each status list, so that signing a list needs to read only the latest changes.
// The cache can be rebuilt from the ledger. Only the holder of the office's signing lock may write to it.
#pragma once

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <vector>

#include "ledger/snapshot/status_runs.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

class KeptLists {
 public:
  // Opens the cache. Its contents are ignored if the vault has since moved to a successor network, or has found that
  // it lost a batch of records.
  static absl::StatusOr<KeptLists> Open(VaultWithRecords& vault);

  // Returns the ledger entry up to which all cached lists are current. If it returns nullopt, do not use the cache.
  absl::StatusOr<std::optional<uint64_t>> Position();
  absl::Status SetPosition(uint64_t entry);
  // These read and write the statuses of one list, ordered by their index in the list, and bit-packed as on the ledger.
  // Unused indexes count as valid.
  absl::StatusOr<std::optional<Bytes>> Get(uint64_t list);
  absl::Status Put(uint64_t list, ByteView packed);
  absl::StatusOr<std::vector<uint64_t>> Numbers();  // Returns the numbers of the cached lists, ascending.
  absl::Status Clear();
  // Updates the statuses of these attestations, and skips those of other vaults. Clears the cache if rereading is
  // faster.
  absl::Status Apply(const ledger::StatusRuns& changes);

 private:
  KeptLists(VaultWithRecords& vault, Bytes stamp);

  VaultWithRecords& vault_;
  Database& database_;
  // The prefix of every valid cache entry. It changes when the vault moves to another network or loses a batch.
  Bytes stamp_;
};

}  // namespace symbolon::office
