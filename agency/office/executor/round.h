#pragma once
// The executor carries out plans (prepared changes to records) in groups called rounds. A single plan gets its own
// round.

#include <map>
#include <memory>
#include <set>
#include <tuple>
#include <vector>

#include "office/executor/executor.h"

namespace symbolon::office {

// The vault accepts these acts even while no node answers (BeginChange).
inline bool EndsValidity(Act act) {
  return act == Act::kRevoke || act == Act::kSuspend || act == Act::kErase;
}

// A round groups plans about different records, so that they share ledger transactions and batches. It stores the
// status changes, sends them to the ledger, and only then publishes new records. A new record that the ledger rejects
// therefore cannot delay a revocation.
class Executor::Round {
 public:
  struct Entry {
    std::shared_ptr<const Author> author;  // includes the approver
    absl::Status status{};
    Applied applied{};
    // The records that the plan has marked as revoked in the vault. This is rolled back if the network denies the
    // office access.
    std::vector<RecordId> revoked{};
    bool attests = false;
    std::optional<KeyedAct> keyed{};
    uint64_t request = 0;  // Storing the plan uses up this approved request.
  };

  explicit Round(Executor& executor)
      : registrar_(executor.registrar_), vault_(executor.vault_), writer_(*registrar_.writer_) {}

  // Stores the plan for the vault's present author. If `permitted` is an error, the plan only gets an entry
  // with that status. If the plan completes its intent, the transaction that stores it uses up the author's approval.
  void Add(const Intent& intent, Plan plan, absl::Status permitted, bool completes);
  // Sends the changes to the ledger, and returns one entry for each call of Add, in order.
  std::vector<Entry> Send() &&;

 private:
  // The record type, the hour in which the records are erased, and their status.
  using BatchKind = std::tuple<uint16_t, uint64_t, InitialStatus>;
  struct Batch {
    std::vector<ReadyRecord> records;
    uint64_t keep_until_ms = 0;
    std::set<size_t> entries;
    std::vector<uint64_t> requests;
  };

  // Each overload stores one kind of Plan, for the last of `entries_`.
  absl::Status Store(const Intent& intent, ChangePlan& plan);
  absl::Status Store(const Intent& intent, TransactionPlan& plan);
  absl::Status Store(const Intent& intent, const RevokeLostPlan& plan);
  absl::Status Store(const Intent& intent, const ReleaseHoldPlan& plan);
  absl::Status Store(const Intent& intent, const BeginMovePlan& plan);
  absl::Status Store(const Intent& intent, const EndMovePlan& plan);
  absl::Status StoreAllButVersions(ChangePlan& plan);
  absl::Status StoreStatuses(StatusDecisions& statuses);
  absl::Status Flush();
  absl::StatusOr<PublishedBatch> Attest(Batch& batch, InitialStatus status);

  Registrar& registrar_;
  Vault& vault_;
  RecordWriter& writer_;
  std::vector<Entry> entries_;
  std::map<BatchKind, Batch> batches_;
  // Whether Send must flush the vault's queue of unsent changes to the ledger.
  bool must_flush_ = false;
  bool ends_validity_ = false;  // One of the plans may have been stored without asking a node.
};

}  // namespace symbolon::office
