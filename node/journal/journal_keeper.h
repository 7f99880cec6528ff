#pragma once
// Keeps a node's journal open. After a failure it opens the journal anew, as a start of the node does.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "node/journal/journal.h"

namespace symbolon::node {

// Thread-safe.
class JournalKeeper {
 public:
  // `disk` must outlive it.
  JournalKeeper(storage::Disk* disk, std::string folder, Journal::Sign sign)
      : disk_(disk), folder_(std::move(folder)), sign_(std::move(sign)) {}

  // Opens the journal unless it works already, and returns failure(). Concurrent calls share one attempt. DataLoss is
  // final: the journal is damaged, or lacks lines that were acknowledged.
  absl::Status Open();
  // Returns why no question can be noted now, or OK. It never waits for the disk.
  absl::Status failure() const;

  // Returns how many lines are on the disk, or nothing while the journal does not work.
  std::optional<uint64_t> lines() const;

  // Calls Open, and then Journal::Note.
  absl::StatusOr<Journal::Noted> Note(ledger::JournalLine line, uint32_t per_day, uint64_t known = 0);
  // As Journal::Pages. A journal that has failed still shows what it has acknowledged.
  absl::StatusOr<api::JournalPages> Pages(uint32_t first_day, uint32_t last_day) const;

 private:
  std::shared_ptr<Journal> journal() const;
  uint32_t failed_day() const;
  absl::StatusOr<std::unique_ptr<Journal>> OpenAnew() const;

  storage::Disk* const disk_;
  const std::string folder_;
  const Journal::Sign sign_;

  mutable absl::Mutex mutex_;
  std::shared_ptr<Journal> journal_ ABSL_GUARDED_BY(mutex_);  // the last one that was opened, or null
  absl::Status failure_ ABSL_GUARDED_BY(mutex_) = absl::UnavailableError("the journal is not open yet");
  uint32_t failed_day_ ABSL_GUARDED_BY(mutex_) = 0;  // of the last line that could not be noted, or 0
  bool is_opening_ ABSL_GUARDED_BY(mutex_) = false;
};

}  // namespace symbolon::node
