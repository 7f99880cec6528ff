#pragma once
// Agrees with the other nodes on the log: Raft, the writes of the log, and the connections to the others.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "api/backend.h"
#include "api/peer.h"
#include "consensus/proofs/vote_proofs.h"
#include "consensus/raft.h"
#include "node/agreement/callers.h"
#include "node/agreement/clock_exchange.h"
#include "node/agreement/event_loop.h"
#include "node/agreement/message_guard.h"
#include "node/agreement/peers.h"
#include "node/agreement/vote_signing.h"
#include "node/applying/applying.h"
#include "node/context.h"
#include "node/others.h"
#include "node/proposing/proposing.h"
#include "node/rate_limit.h"
#include "storage/log/raft_log.h"
#include "storage/store.h"

namespace symbolon::node {

// Thread-safe but for Start and Stop.
class Agreement final : public Others, private LoopListener {
 public:
  // From the turns of consensus; must not block.
  struct Events {
    std::function<void(consensus::Raft& raft)> tick;
    std::function<void(const consensus::ReadState& read)> read;
    // What became of a proposal of this node.
    std::function<void(const consensus::ProposalOutcome& outcome)> proposal;
    // Reconcile has something to do, from any thread.
    std::function<void()> reconcile;
  };

  // All must outlive it.
  static absl::StatusOr<std::unique_ptr<Agreement>> Open(Context* context, storage::Store* store,
                                                         storage::RaftLog* log, Applying* applying,
                                                         Proposing* proposing);
  ~Agreement() override;

  void Start(Events events);
  // Hands leadership to the voter that is furthest, and calls `done` when this node leads no more, or cannot.
  void HandOver(std::function<void()> done);

  // ---- what Applying says
  void OnApplied(consensus::Index applied) override { loop_->Applied(applied); }
  void SendAboutHeads(uint64_t node, const HeadMessage& message);
  void DistrustLeader();

  // ---- Others
  void Stop() override { loop_->Stop(); }
  void Disconnect() override { peers_.Stop(); }
  void OnFailure() override { leader_ = 0; }
  bool Post(EventLoop::Task task) override { return loop_->Post(std::move(task)); }
  void Deliver(consensus::Message message) override;
  std::shared_ptr<api::Peer> FindPeer(consensus::NodeId node) const override { return peers_.Find(node); }
  void Reconcile() override { peers_.Reconcile(context_->runtime->Now()); }
  std::optional<api::Caller> FindCaller(const Digest& spki_digest) const override;
  absl::Status Introduce(const Digest& spki_digest, const std::vector<Bytes>& headers) override;
  bool IsOutdated(consensus::NodeId node) const override;
  std::optional<consensus::NodeId> leader() const override;
  bool removed() const override { return removed_; }
  ConsensusView view() const override;

  bool leads() const { return leader_ == context_->self.value(); }

  // For whoever steps the node, between its turns.
  const EventLoop& loop() const { return *loop_; }

 private:
  Agreement(Context* context, storage::Store* store, Applying* applying, Proposing* proposing);
  consensus::Options MakeOptions(const storage::RaftLog& log);
  absl::Status PrepareProofs(const storage::RaftLog& log);
  KnownMembers KnownMembersNow() const;
  bool WasRemoved() const;

  // LoopListener
  absl::StatusOr<bool> OnMessage(consensus::Raft& raft, consensus::Message& message) override;
  void OnEffects(const consensus::Raft& raft, consensus::Effects& effects) override;
  void OnAppend(const std::vector<consensus::Entry>& entries) override;
  void OnTurn(consensus::Raft& raft) override;
  void OnRead(const consensus::ReadState& read) override { events_.read(read); }
  void OnProposal(const consensus::ProposalOutcome& outcome) override { events_.proposal(outcome); }
  void OnRole(const consensus::RoleChange& change) override;
  void OnTransfer(const consensus::TransferOutcome& outcome) override;
  void OnRemoved(consensus::LogPosition position) override;
  void OnApplied(consensus::Raft& raft, consensus::Index applied) override;
  void OnTick(consensus::Raft& raft) override;
  void OnStandstill(bool stands_still) override;
  WorkDone StateMachineWork() const override { return applying_->work(); }
  bool MayCampaign() const override { return !applying_->is_behind(); }
  void OnRefused(consensus::NodeId from, const absl::Status& why) override;
  void OnFailure(const absl::Status& status) override { context_->Fail(status); }

  uint8_t RulesKnownToVoters(const consensus::Raft& raft);
  void Complain(const consensus::Raft& raft, consensus::NodeId leader);
  void OnLeaderLies(consensus::NodeId leader, consensus::Term term);
  void WeighComplaints(const consensus::Raft& raft);
  void StepAsideIfUnfit(consensus::Raft& raft);
  void EndHandOver();
  void SendBytes(consensus::NodeId node, Bytes bytes, consensus::Term term = consensus::Term());
  absl::Status CheckAppend(const consensus::AppendRequest& append);
  void FollowMembership();
  void FindMovedPeers(const consensus::Raft& raft);
  absl::StatusOr<std::unique_ptr<api::Peer>> Connect(const ledger::Member& member);
  std::optional<ledger::Member> FindOtherNode(consensus::NodeId node) const;

  Context* const context_;
  storage::Store* const store_;
  Applying* const applying_;
  Proposing* const proposing_;
  Events events_;

  MessageGuard guard_;
  std::unique_ptr<consensus::VoteProofs> proofs_;
  Callers callers_;
  Peers peers_;
  ClockExchange clocks_{context_, &peers_,
                        [this](consensus::NodeId node, Bytes bytes) { SendBytes(node, std::move(bytes)); }};
  std::unique_ptr<EventLoop> loop_;

  std::atomic<uint64_t> leader_{0};  // 0: unknown
  std::atomic<bool> removed_{false};
  std::atomic<bool> uses_locks_{false};
  RateLimit refused_appends_, refused_messages_, refused_heads_, role_changes_, new_leaders_, lying_leaders_;
  // Belong to the turns.
  MembershipViewPtr followed_;
  std::map<uint64_t, int64_t>
      unanswered_;  // by node: for so many ticks it was heard, but could not be reached
  consensus::Index log_end_;
  std::optional<consensus::LogPosition> named_;       // by the leader, and not in the log yet
  std::optional<consensus::NodeId> withholds_heads_;  // while it is distrusted for that
  MonotonicTime next_stepping_aside_ = kAtOnce;
  uint64_t first_own_entry_ = 0;  // of the newest term that this node has led

  mutable std::mutex mutex_;
  ConsensusView view_ ABSL_GUARDED_BY(mutex_);
  std::map<consensus::NodeId, uint32_t> rules_known_by_ ABSL_GUARDED_BY(mutex_);  // as other nodes say
  std::map<uint64_t, Bytes> steps_committed_ ABSL_GUARDED_BY(mutex_);  // that readers do not see yet
  std::function<void()> handed_over_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::node
