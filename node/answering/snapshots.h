#pragma once
// Serves the status snapshot, which holds the status of all published records for offline use
// (docs/specification/formats.md section 8.1). A node or mirror builds the snapshot at the first request, and keeps it
// current with the same updates that clients get.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <mutex>
#include <optional>
#include <set>

#include "api/backend.h"
#include "ledger/snapshot/status_snapshot.h"
#include "node/answering/recent_changes.h"
#include "node/applying/shared_state.h"
#include "node/runtime.h"
#include "storage/ledger/ledger_store.h"

namespace symbolon::node {

// The limits of one update.
inline constexpr uint64_t kMaxUpdateEntries = 200'000;
inline constexpr size_t kMaxUpdateChanges = 100'000;

// Thread-safe. Calls may block on disk I/O. They fail with OUT_OF_RANGE if too much has changed for an update, and with
// UNAVAILABLE if this node is lagging.
class Snapshots {
 public:
  // `state`, `store` and `runtime` must outlive this object.
  Snapshots(const SharedState* state, const storage::LedgerStore* store, Runtime* runtime,
            const Digest& network)
      : state_(state), store_(store), runtime_(runtime), network_(network) {}

  // Returns one encoded segment of the snapshot, an update with the changes since a given ledger size, or the first
  // change that a status list lacks.
  absl::StatusOr<Bytes> Part(api::SnapshotPart part);
  // Returns the complete encoded snapshot.
  absl::StatusOr<Bytes> Whole();

 private:
  absl::StatusOr<ledger::SnapshotUpdate> UpdateSince(uint64_t since) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  // Adds the ledger entries in (after, last] that change statuses to `changing_`.
  absl::Status Scan(uint64_t after, uint64_t last) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  absl::StatusOr<ledger::StatusSnapshot> Make() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  absl::StatusOr<const ledger::StatusSnapshot*> Current() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  const SharedState* const state_;
  const storage::LedgerStore* const store_;
  Runtime* const runtime_;
  const Digest network_;
  RecentChanges recent_{store_};

  std::mutex mutex_;
  std::optional<ledger::StatusSnapshot> snapshot_ ABSL_GUARDED_BY(mutex_);
  // The earliest time at which `snapshot_` is updated again.
  MonotonicTime renew_from_ ABSL_GUARDED_BY(mutex_) = kAtOnce;
  // The entries that change statuses, after `scanned_after_` and up to `scanned_to_`.
  std::set<uint64_t> changing_ ABSL_GUARDED_BY(mutex_);
  uint64_t scanned_after_ ABSL_GUARDED_BY(mutex_) = 0;
  uint64_t scanned_to_ ABSL_GUARDED_BY(mutex_) = 0;
};

}  // namespace symbolon::node
