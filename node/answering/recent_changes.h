#pragma once
// Finds the first status change that a status list lacks. It reads the ledger only as far back as it is asked, and
// remembers in memory which entries have changed statuses.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <deque>
#include <mutex>
#include <optional>
#include <string>

#include "api/list_scope.h"
#include "storage/ledger/ledger_store.h"

namespace symbolon::node {

// Thread-safe. Calls may block on disk I/O.
class RecentChanges {
 public:
  // `store` must outlive this object.
  explicit RecentChanges(const storage::LedgerStore* store) : store_(store) {}

  // Fails with ResourceExhausted after reading 50,000 new entries, and the next call resumes there. Fails with
  // OutOfRange if the ledger has had over 500,000 status transactions since the list.
  absl::StatusOr<api::MissedChange> FirstMissedBy(const api::ListScope& list);

 private:
  struct Change {
    uint64_t entry = 0, time_ms = 0;
    uint64_t lowest = 0, highest = 0;  // attestation numbers
    std::string agency;
  };

  absl::StatusOr<std::optional<Change>> ChangeIn(uint64_t entry) const;
  absl::StatusOr<bool> Concerns(const Change& change, const api::ListScope& list) const;
  absl::Status ReadEntriesAfter(uint64_t entry) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  const storage::LedgerStore* const store_;
  std::mutex mutex_;
  // The accepted status transactions after entry `read_after_` and up to `read_to_`, in the ledger's order.
  std::deque<Change> changes_ ABSL_GUARDED_BY(mutex_);
  uint64_t read_after_ ABSL_GUARDED_BY(mutex_) = 0;
  uint64_t read_to_ ABSL_GUARDED_BY(mutex_) = 0;
};

}  // namespace symbolon::node
