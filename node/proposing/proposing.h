#pragma once
// Turns transactions into entries of the log, while this node leads.

#include <absl/status/statusor.h>

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/backend.h"
#include "node/applying/applying.h"
#include "node/context.h"
#include "node/proposing/disk_share.h"
#include "node/proposing/member_changer.h"
#include "node/proposing/proposal_gate.h"
#include "node/proposing/proposer.h"
#include "storage/log/raft_log.h"

namespace symbolon::node {

class Proposing {
 public:
  // `post` hands a task to consensus. All must outlive it.
  static absl::StatusOr<std::unique_ptr<Proposing>> Open(Context* context, Applying* applying,
                                                         const storage::RaftLog& log,
                                                         ProposalGate::Post post);

  void Start() { gate_.Start(); }

  // ---- on any thread
  // `done` is called once, with the transaction's place in the log or why it has none.
  void Propose(api::Transaction transaction, PlacementDone done);
  // What this node would say of the transaction now. OK: it finds nothing wrong.
  absl::Status Judge(const api::Transaction& transaction) const;
  // Whether a leader has to take the transaction: it is good, it is new, and the ledger uses its rules already.
  bool IsOwed(const api::Transaction& transaction) const;
  // As in Proposer.
  bool IsUsed(const TransactionOwner& owner) const { return proposer_.IsUsed(owner); }
  absl::StatusOr<std::optional<consensus::LogPosition>> FindInLedger(const TransactionOwner& owner) const {
    return proposer_.FindInLedger(owner);
  }
  // Why a change of members does not go on, for people. Empty when there is none, or it goes on.
  std::string waits_for() const { return changer_.waits_for(); }
  // A final head covers the entries up to `size`.
  void OnHead(uint64_t size) { gate_.OnHead(size); }

  // ---- in the turns of consensus
  const LogTail& tail() const { return proposer_.tail(); }
  std::shared_ptr<const consensus::EntryData> MakeNoOp(consensus::Index index, consensus::Term term) {
    first_of_term_ = index.value();
    return proposer_.MakeNoOp(index, term);
  }
  void OnAppend(const std::vector<consensus::Entry>& entries) { proposer_.OnAppend(entries); }
  void OnRole(bool leading);
  void OnApplied(consensus::Raft& raft);
  // `rules`: of the next entries, unless the log has newer ones already.
  void OnTick(consensus::Raft& raft, uint8_t rules);
  // Consensus has ended: what waits is answered.
  void Stop() {
    gate_.Stop();
    proposer_.OnLost();
  }

 private:
  Proposing(Context* context, Applying* applying, LogTail tail, ProposalGate::Post post);

  Context* const context_;
  Applying* const applying_;
  std::atomic<bool> leading_{false};
  std::atomic<uint64_t> first_of_term_{0};  // the index of the last no-op that this node made
  Proposer proposer_;
  MemberChanger changer_;
  ProposalGate gate_;
  DiskShare disk_share_;
};

}  // namespace symbolon::node
