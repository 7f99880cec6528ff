#pragma once
// The executor carries out all plans in rounds. A single plan gets a round of its own.

#include <map>
#include <memory>
#include <set>
#include <tuple>
#include <vector>

#include "office/executor/executor.h"

namespace symbolon::office {

// A round groups plans about different records, so that they share ledger transactions and batches. It stores the decisions,
// flushes the outbox, and then attests. So a revocation never waits for a new record that the ledger refuses.
class Executor::Round {
 public:
  struct Entry {
    std::shared_ptr<const Author> author;  // includes the approver
    absl::Status status{};
    Applied applied{};
    // These stored revocations are withdrawn if the network shuts the office out.
    std::vector<RecordId> revoked{};
  };

  explicit Round(Executor& executor)
      : registrar_(executor.registrar_), vault_(executor.vault_), writer_(*registrar_.writer_) {}

  // Stores the plan for the vault's present author. If `permitted` is an error, the plan only gets an entry
  // with that status.
  void Add(const Intent& intent, Plan plan, absl::Status permitted);
  // Sends the changes to the ledger, and returns one entry for each call of Add, in order.
  std::vector<Entry> Send() &&;

 private:
  // The record type, the hour in which the records are erased, and their status.
  using BatchKind = std::tuple<uint16_t, uint64_t, InitialStatus>;
  struct Batch {
    std::vector<ReadyRecord> records;
    uint64_t keep_until_ms = 0;
    std::set<size_t> entries;
  };

  // Each overload stores one kind of Plan, for the last of `entries_`.
  absl::Status Store(const Intent& intent, ChangePlan& plan);
  absl::Status Store(const Intent& intent, TransactionPlan& plan);
  absl::Status Store(const Intent& intent, const RevokeLostPlan& plan);
  absl::Status Store(const Intent& intent, const ReleaseHoldPlan& plan);
  absl::Status Store(const Intent& intent, const BeginMovePlan& plan);
  absl::Status Store(const Intent& intent, const EndMovePlan& plan);
  absl::Status StoreStatuses(StatusDecisions& statuses);
  absl::StatusOr<PublishedBatch> Attest(Batch& batch, InitialStatus status);

  Registrar& registrar_;
  Vault& vault_;
  RecordWriter& writer_;
  std::vector<Entry> entries_;
  std::map<BatchKind, Batch> batches_;
  bool must_flush_ = false;
};

}  // namespace symbolon::office
