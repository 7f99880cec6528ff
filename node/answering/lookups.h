#pragma once
// Answers blinded questions with this agency's look-up keys (lookup/voprf.h), as far as its rules in the registry permit them. Each one is
// written down first.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "api/backend.h"
#include "lookup/voprf.h"
#include "node/answering/untagged_batches.h"
#include "node/applying/applying.h"
#include "node/context.h"
#include "node/journal/journal_keeper.h"
#include "node/rate_limit.h"

namespace symbolon::node {

// Thread-safe but for Open.
class Lookups {
 public:
  // Both must outlive it.
  Lookups(Context* context, const Applying* applying) : context_(context), applying_(applying) {}

  // Opens the journal if this node has a seed. While it cannot be written, nothing is answered.
  void Open();

  absl::StatusOr<api::LookupAnswer> Evaluate(const api::Caller& caller, const Digest& client,
                                             const api::LookupQuestion& question);
  absl::StatusOr<api::JournalPages> ReadJournal(const api::Caller& caller, uint32_t first_day,
                                                uint32_t last_day) const;

  // What this node tells others. None of them waits.
  bool DoesLookups() const { return has_all_seeds_ && JournalFailure().ok(); }
  bool HasAllSeeds() const { return has_all_seeds_; }
  absl::Status JournalFailure() const { return journal_ ? journal_->failure() : absl::OkStatus(); }
  // Adds advice if an asker has known more lines than the journal had, since this node was started.
  void AddAdvice(api::NodeState& state) const;
  std::vector<uint16_t> UntaggedTypes() const { return *untagged_types_.Get(); }

  bool HasBackgroundWork() const { return IsBehind() || IsReopeningDue(); }
  // Opens a failed journal anew, and reads on in the ledger. It waits for the disk.
  void DoBackgroundWork();

 private:
  bool IsReopeningDue() const;
  void OpenJournal();
  bool IsBehind() const { return journal_ && reported_ < applying_->view()->applied_index; }
  // Brings what this node tells others some thousand entries nearer to the ledger's end.
  void ReadOn();
  // Reads on towards entry `last`, lets `ask` look, and stores what was learnt. False: its answers may not hold for `last`.
  absl::StatusOr<bool> ReadEntries(const ledger::Agency& agency, uint64_t last,
                                   const std::function<void(UntaggedBatches&)>& ask)
      ABSL_EXCLUSIVE_LOCKS_REQUIRED(reading_);
  UntaggedBatches::IsEnded IsEnded() const;
  void CompareWithJournal(const api::Caller& caller, uint64_t known_lines);
  // Whether the question's look-up may miss a record.
  bool IsIncomplete(const ledger::Agency& agency, const api::LookupQuestion& question);
  // What callers hear when only the operator can help.
  absl::Status Failed(const absl::Status& why);

  Context* const context_;
  const Applying* const applying_;
  std::unique_ptr<JournalKeeper> journal_;  // null: this node has no seed
  std::atomic<MonotonicTime> next_reopening_{};
  RateLimit log_limit_;
  std::once_flag first_shortfall_;
  Live<std::string> shortfall_;  // in words, or empty

  std::mutex reading_;
  std::vector<ledger::LookupKey> keys_with_seeds_ ABSL_GUARDED_BY(reading_);
  std::atomic<uint64_t> reported_{0};  // the entry for which the next two hold
  std::atomic<bool> has_all_seeds_{false};
  Live<std::vector<uint16_t>> untagged_types_;
};

}  // namespace symbolon::node
