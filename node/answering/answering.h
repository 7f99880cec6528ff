#pragma once
// Answers clients and other nodes: everything that api/ asks a node.

#include <absl/status/statusor.h>

#include <atomic>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/backend.h"
#include "api/server.h"
#include "node/answering/answers.h"
#include "node/answering/index_waits.h"
#include "node/answering/ledger_files.h"
#include "node/answering/linearizable_reads.h"
#include "node/answering/lookups.h"
#include "node/answering/node_spans.h"
#include "node/answering/outside_witnesses.h"
#include "node/answering/queries.h"
#include "node/answering/snapshots.h"
#include "node/answering/submissions.h"
#include "node/answering/web.h"
#include "node/applying/applying.h"
#include "node/clients/named_clients.h"
#include "node/clients/renewal_box.h"
#include "node/context.h"
#include "node/others.h"
#include "node/proposing/proposing.h"

namespace symbolon::node {

// Thread-safe but for Listen and Stop.
class Answering final : public api::Backend, public api::NodeHistory {
 public:
  // All must outlive it.
  Answering(Context* context, Applying* applying, Proposing* proposing, Others* others,
            NamedClients* clients);
  ~Answering() override { Stop(0); }

  // From now on there are callers.
  absl::Status Listen();
  int port() const { return server_->port(); }
  // Ends all calls that wait. Later ones that would wait end at once. The server still answers all others.
  void EndWaits();
  // Ends the server, too, after at most so many milliseconds for the calls under way.
  void Stop(int grace_ms);
  // Nothing that clients have submitted is under way.
  bool IsIdle() { return submissions_.IsIdle(); }

  // ---- what the others say; must not block
  // `raft`: null in a mirror.
  void OnTick(consensus::Raft* raft);
  // In a tick: whether that node sends to this one.
  bool IsCalledBy(uint64_t node) const { return server_ && server_->IsCalledBy(node); }
  void OnRead(const consensus::ReadState& read) { reads_.OnRead(read); }
  void OnProposal(const consensus::ProposalOutcome& outcome) { submissions_.OnProposal(outcome); }
  void OnPublished(const ReadView& view);

  // ---- api::Backend
  std::optional<api::Caller> FindCaller(const Digest& spki_digest) const override {
    return others_->FindCaller(spki_digest);
  }
  api::ClientLists* client_lists() const override { return clients_; }
  api::Renewals* renewals() override { return &renewals_; }
  absl::Status MayServe() const override;
  void Submit(const api::Caller& caller, api::Transaction transaction,
              api::Done<api::Submitted> done) override;
  absl::StatusOr<uint64_t> NextSequence(const api::Caller& caller, const std::string& issuer,
                                        uint32_t key_id) override;
  void WaitFor(api::Freshness freshness, api::Abandoned abandoned, api::Done<api::AsOf> done) override;
  absl::StatusOr<api::Verified> Verify(uint64_t attestation_number, api::MayRead may_read) override;
  absl::Status PutStatusList(const api::Caller& caller, uint64_t list, const Bytes& token) override;
  absl::StatusOr<Bytes> SignStatement(uint64_t attestation_number) override;
  absl::StatusOr<std::vector<api::AttestationStatus>> Statuses(const std::vector<uint64_t>& numbers,
                                                               api::AsOf* as_of) override;
  absl::StatusOr<Bytes> ReadSnapshot(api::SnapshotPart part) override;
  absl::StatusOr<api::LookupAnswer> Evaluate(const api::Caller& caller, const Digest& client,
                                             const api::LookupQuestion& question) override;
  absl::StatusOr<std::vector<api::TagMatch>> FindTags(const std::string& issuer,
                                                      const std::vector<ledger::LookupTag>& tags,
                                                      api::AsOf* as_of) override;
  absl::StatusOr<api::JournalPages> ReadJournal(const api::Caller& caller, uint32_t first_day,
                                                uint32_t last_day) override {
    return lookups_.ReadJournal(caller, first_day, last_day);
  }
  Bytes Genesis() const override { return context_->files.genesis_bytes; }
  absl::StatusOr<api::NewestHead> Head() override;
  absl::StatusOr<api::MembershipState> Membership(uint64_t after_index) override;
  absl::StatusOr<std::vector<Digest>> InclusionProof(uint64_t entry_index, uint64_t tree_size) override {
    return queries_.InclusionProof(entry_index, tree_size);
  }
  absl::StatusOr<std::vector<Digest>> ConsistencyProof(uint64_t first_size, uint64_t second_size) override {
    return queries_.ConsistencyProof(first_size, second_size);
  }
  uint64_t AppliedIndex() const override { return applying_->view()->head_size(); }
  absl::StatusOr<api::LedgerEntry> ReadEntry(uint64_t entry_index) override {
    return queries_.ReadEntry(entry_index);
  }
  api::NodeState State() override;
  void Deliver(consensus::Message message) override { others_->Deliver(std::move(message)); }
  void Forward(api::Transaction transaction, api::Done<api::Forwarded> done) override;
  absl::Status Introduce(const Digest& spki_digest, const std::vector<Bytes>& headers) override {
    return others_->Introduce(spki_digest, headers);
  }

  // ---- api::NodeHistory
  absl::StatusOr<std::vector<api::NodeSpan>> NodeSpans() override { return spans_.All(); }

 private:
  Submissions::Callbacks MakeCallbacks();
  void SubmitOwned(const std::string& agency, const TransactionOwner& owner, api::Transaction transaction,
                   api::Done<api::Submitted> done);
  // A client of `agency` has submitted in vain, which may be the leader's fault. Returns what the client is told.
  absl::Status NoteFailure(const std::string& agency, const TransactionOwner& owner,
                           std::shared_ptr<const api::Transaction> transaction, const absl::Status& why);
  void NoteRead(const absl::Status& outcome);
  // None when this node was the last leader, has never had one, or is in trouble itself.
  std::optional<consensus::NodeId> LeaderToBlame() const;
  // Whether the transaction must be held against what lies on the disk: then it waits in `to_read_`.
  bool ReadsDisk(api::Transaction::Kind kind, const TransactionOwner& owner) const;
  prometheus::Counter& CounterOf(api::Transaction::Kind kind) const;
  void ForwardTo(consensus::NodeId leader, const api::Transaction& transaction, PlacementDone done);
  // Answers when this node has applied all that was committed before the call.
  void Judge(const std::shared_ptr<const api::Transaction>& transaction,
             std::function<void(const absl::Status&)> done);
  absl::StatusOr<std::optional<AppliedEntry>> FindApplied(uint64_t index) const;
  void FillMembers(const ConsensusView& consensus, api::NodeState* out) const;
  void UpdateServing();
  void NoteConditions(MonotonicTime now);

  Context* const context_;
  Applying* const applying_;
  Proposing* const proposing_;
  Others* const others_;
  NamedClients* const clients_;
  const Queries queries_;
  Snapshots snapshots_;
  Lookups lookups_;
  RenewalBox renewals_{context_, this};
  OutsideWitnesses witnesses_;
  const LedgerFiles files_;
  IndexWaits waits_;
  LinearizableReads reads_;
  Submissions submissions_;
  Answers answers_;
  Answers to_read_;  // of its own, so that nobody's answer waits for it
  std::unique_ptr<api::Server> server_;
  std::unique_ptr<Web> web_;
  std::atomic<bool> serving_{false};
  std::atomic<bool> reads_batches_{false};  // Lookups::DoBackgroundWork waits in `to_read_`
  SpanKeeper spans_;
  // Only ticks use these.
  struct Look {
    uint64_t term = 0;
    uint64_t commit_index = 0;
  };
  std::deque<Look> looks_;  // the last ones of NoteConditions, the oldest first
  MonotonicTime next_look_ = kAtOnce;
};

}  // namespace symbolon::node
