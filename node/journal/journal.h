#pragma once
// The journal of look-ups on this node's disk (ledger/journal/journal_line.h), and the budgets of the day, which are counted by it.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>

#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "api/backend.h"
#include "ledger/journal/journal_head.h"
#include "ledger/journal/journal_line.h"
#include "ledger/merkle/proof.h"
#include "node/journal/recent_tree.h"
#include "storage/disk/disk.h"

namespace symbolon::node {

// Thread-safe.
class Journal {
 public:
  // That are written down of one agency in a day. They show that somebody tries. More would only fill the disk.
  static constexpr int kMaxRefusals = 1000;
  // While the journal is ahead of the clock, the lines of many days go into one file. This size ends such a file.
  static constexpr uint64_t kLargeFileBytes = uint64_t{64} << 20;

  using Sign = std::function<absl::StatusOr<Bytes>(const ledger::JournalHead&)>;

  // Goes on with the newest day. A line that a crash has cut off was never answered, and is removed. DataLoss names a line that was
  // changed. `disk` must outlive it.
  static absl::StatusOr<std::unique_ptr<Journal>> Open(storage::Disk* disk, std::string folder, Sign sign,
                                                       uint64_t large_file_bytes = kLargeFileBytes);

  struct Noted {
    ledger::LookupOutcome outcome = ledger::LookupOutcome::kEvaluated;
    uint32_t left_today = 0;
    Bytes head;  // signed; covers the question
    ledger::Proof
        proof;  // that the first `known` lines have stayed as they were; empty if they are all of an earlier day
  };
  // Writes a question down, and returns when the disk has it. Number and hash are filled in here. A question that may be evaluated
  // counts: `per_day` is the budget of its agency for this record type, profile and purpose. If too little is left, the outcome
  // says so. The line keeps its time, and counts for its own day, also if the newest file is of a later one. After an error
  // nothing may be answered.
  absl::StatusOr<Noted> Note(ledger::JournalLine line, uint32_t per_day, uint64_t known = 0);
  // Whether the disk has failed. Then this object notes nothing any more (journal_keeper.h).
  bool has_failed() const;
  // Fails if a file cannot be read from which the quotas of this day are counted.
  absl::Status CheckCanCount(uint32_t day) const { return CountDay(day).status(); }
  uint64_t durable_lines() const;

  // Of these days' files, up to what the disk has at the first call. They must not outlive the journal. last_day 0: up to today.
  api::JournalPages Pages(uint32_t first_day, uint32_t last_day) const;

 private:
  // What the lines of a day add up to.
  struct Tally {
    using Budget = std::tuple<std::string, uint16_t, uint16_t, std::string>;  // asker, type, profile, purpose
    uint32_t day = 0;
    std::map<Budget, uint64_t> used = {};
    std::map<std::string, int> refused = {};  // by asker

    void Count(const ledger::JournalLine& line);
    void CountFile(ByteView lines);
    uint32_t LeftOf(uint32_t per_day, const ledger::JournalLine& line) const;
  };
  // What is on the disk for certain.
  struct Durable {
    uint64_t lines = 0;
    Bytes head;  // over them
    uint32_t day = 0;
    uint64_t bytes = 0;  // in the file of this day
  };
  struct Reading;

  static constexpr size_t kMaxDayBytes = size_t{1} << 30;

  Journal(storage::Disk* disk, std::string folder, Sign sign, uint64_t large_file_bytes)
      : disk_(disk),
        folder_(std::move(folder)),
        sign_(std::move(sign)),
        large_file_bytes_(large_file_bytes) {}
  std::string PathOf(uint32_t day) const;
  absl::StatusOr<std::vector<uint32_t>> Days() const;  // ascending
  absl::Status ReadNewestDay();
  absl::Status TestWriting() const;
  absl::StatusOr<Tally> CountDay(uint32_t day) const;
  absl::Status TurnTo(uint32_t day) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  absl::Status BeginDay(uint32_t day) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  absl::Status AwaitDisk(uint64_t lines) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void Write() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  absl::Status Begin(Reading& reading) const;
  absl::StatusOr<std::optional<api::JournalPage>> NextPage(Reading& reading) const;

  storage::Disk* const disk_;
  const std::string folder_;
  const Sign sign_;
  const uint64_t large_file_bytes_;

  mutable std::mutex mutex_;
  std::condition_variable_any written_;
  ledger::JournalPlace place_ ABSL_GUARDED_BY(mutex_);
  std::shared_ptr<RecentTree> tree_ ABSL_GUARDED_BY(mutex_);  // up to place_; each day has its own
  std::optional<Tally> tally_ ABSL_GUARDED_BY(mutex_);        // of the last question's day
  // The greatest time of a line, and at least the beginning of the newest file's day. Askers refuse a head that goes back.
  uint64_t head_time_ms_ ABSL_GUARDED_BY(mutex_) = 0;
  Bytes pending_ ABSL_GUARDED_BY(mutex_);  // lines that no write has taken yet
  std::unique_ptr<storage::FixedFile> file_
      ABSL_GUARDED_BY(mutex_);  // of the newest day; null: there is none
  bool writing_ ABSL_GUARDED_BY(mutex_) = false;
  Durable durable_ ABSL_GUARDED_BY(mutex_);
  absl::Status failure_ ABSL_GUARDED_BY(mutex_);  // of a write: what the disk has is not known
};

}  // namespace symbolon::node
