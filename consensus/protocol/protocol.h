#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <variant>
#include <vector>

#include "consensus/log/log.h"
#include "consensus/raft.h"
#include "consensus/state/local_reads.h"
#include "consensus/state/pending_proposals.h"
#include "consensus/state/role_state.h"

namespace symbolon::consensus {

// Implements Raft (raft.h): the state of one node, and the rules by which inputs change it. Each .cc file of
// this folder holds one part of Raft and names the sections of the paper and the thesis that it follows.
class Protocol : public Raft {
 public:
  // Raft::Create has checked that these fit together. `hard_state_dirty`: `hard_state` is not on
  // the disk yet.
  Protocol(Options options, HardState hard_state, Log log);
  std::unique_ptr<Raft> Clone(const LogView* log) const final;

  void Tick() override;
  absl::Status Step(Message message) override;
  absl::StatusOr<LogPosition> Propose(const EntryFactory& make) override;
  absl::StatusOr<LogPosition> ProposeConfiguration(const EntryFactory& make, const Configuration& next,
                                                   bool forced) override;
  absl::Status ReadIndex(ReadId id) override;
  absl::Status TransferLeadership(NodeId target) override;
  void SetDiskFull(bool full) override { disk_full_ = full; }
  absl::Status Persisted(PersistToken token) override;
  absl::Status EnterTerm(Term term) override;
  absl::Status Committed(LogPosition entry) override;
  absl::Status Applied(Index index) override;
  bool HasEffects() const final;
  absl::StatusOr<Effects> TakeEffects() override;

  NodeId id() const final { return options_.id; }
  Role role() const final { return static_cast<Role>(role_.index()); }
  Term term() const final { return hard_state_.term; }
  const HardState& hard_state() const final { return hard_state_; }
  std::optional<NodeId> leader() const final;
  Index commit() const final { return commit_; }
  Index applied() const final { return applied_; }
  bool uses_locks() const final {
    return configuration().liars() > 0 || !locks_.lock.empty() || options_.needs_proofs;
  }
  const Locks& locks() const final { return locks_; }
  LogPosition last() const final { return log_.last(); }
  Index durable() const final { return log_.durable(); }
  std::optional<Term> TermAt(Index index) const final { return log_.TermAt(index); }
  const Configuration& configuration() const final { return configurations().newest(); }
  Index configuration_index() const final { return configurations().newest_index(); }
  const Configuration& ConfigurationAt(Index index) const final { return configurations().At(index); }
  const Configuration& ConfigurationBefore(Index index) const final {
    return configurations().PreviousAt(index);
  }
  Standing standing() const final { return standing_; }
  LogPosition promised() const final { return promised_; }
  std::optional<LogPosition> removed() const final { return removed_; }
  uint64_t election_elapsed() const final { return election_elapsed_; }
  bool IsReadyLeader() const final;
  absl::StatusOr<std::vector<Entry>> Entries(Index first, Index last, size_t max_bytes) const final;
  std::vector<PeerProgress> Peers() const final;
  size_t MemoryBytes() const final;
  const absl::Status& failure() const final { return failure_; }

 protected:
  Protocol(Protocol&&) = default;
  const Log& log() const { return log_; }

 private:
  friend class Fingerprint;
  friend class Raft;

  // How much of this node's state must be durable before a message may leave?
  enum class Needs {
    kNothing,     // the message claims nothing
    kTerm,        // it shows the term, or the vote
    kEverything,  // it claims entries
  };

  Protocol(const Protocol&) = default;

  // protocol.cc
  absl::Status Fail(absl::Status status);  // records the final error and returns it
  void Send(NodeId to, Term term, MessageBody body, Needs needs);
  void Send(NodeId to, MessageBody body, Needs needs = Needs::kTerm) {
    Send(to, term(), std::move(body), needs);
  }
  bool HardStateIsDurable() const { return !hard_state_dirty_ && !log_.writes().HardStateInFlight(); }
  const ConfigurationHistory& configurations() const { return log_.configurations(); }
  bool IsMember(NodeId node) const { return configuration().IsMember(node); }
  Leader* AsLeader() { return std::get_if<Leader>(&role_); }
  RoleChange CurrentRole() const { return {role(), term(), leader()}; }
  Index applicable() const { return std::min(commit_, log_.durable()); }
  absl::Status Dispatch(Message& message);
  void AnswerOldTerm(const Message& message);
  void AdvanceCommit(Index index);

  // election.cc
  void ResetElectionTimer();
  uint64_t ElectionDelay() const;
  void TickElection();
  bool MayCampaign() const;
  bool HearsLeader() const;
  void AdoptTerm(Term term);
  void BecomeFollower(std::optional<NodeId> leader);
  void StartPreVote();
  void StartElection(bool transfer);
  void MaybeWin();
  void BecomeLeader();
  void LeaveLeadership();
  void WithdrawVoteRequests();
  void ToEachOtherVoter(Term term, const MessageBody& body);
  void OnPreVoteRequest(NodeId from, Term proposed, const PreVoteRequest& request);
  void OnPreVoteReply(NodeId from, Term term, const PreVoteReply& reply);
  void OnVoteRequest(NodeId from, Term term, const VoteRequest& request);
  void OnVoteReply(NodeId from, const VoteReply& reply);

  // follower.cc
  absl::Status FollowLeader(NodeId from);
  absl::Status CheckMatch(Index match);
  absl::Status OnAppend(NodeId from, AppendRequest request);
  absl::Status TakeEntries(NodeId from, AppendRequest request);
  absl::StatusOr<Index> AcceptEntries(LogPosition prev, std::vector<Entry> entries);
  absl::StatusOr<size_t> CountKnown(const std::vector<Entry>& entries) const;
  absl::Status OnHeartbeat(NodeId from, const Heartbeat& heartbeat);

  // replication.cc
  absl::Status AppendOwn(EntryKind kind, const EntryFactory& make);
  void TickLeader();
  bool IsPaced(NodeId node) const;
  bool IsFarBehind(const Progress& progress) const;
  void SendHeartbeats();
  absl::Status TellFollowers();
  absl::Status ReplicateTo(NodeId node, Progress& progress);
  absl::Status SendAppend(NodeId node, Progress& progress, Index last);
  void MaybeCommit();
  void HeardFrom(Progress& progress, uint64_t round);
  absl::Status OnAppendReply(NodeId from, const AppendReply& reply);
  absl::Status OnHeartbeatReply(NodeId from, const HeartbeatReply& reply);

  // locks.cc
  absl::Status LoadLocks();
  std::optional<Digest> RootOf(Index last, std::span<const Entry> more = {}) const;
  std::optional<Position> PositionAt(Index index) const;
  bool Holds(const Position& position) const;
  Index Proved() const;
  Index CountedIndex() const;
  const Configuration& Counted() const { return configurations().At(CountedIndex()); }
  absl::Status CheckCertificate(const Certificate& certificate) const;
  void Lock(CertificatePtr certificate);
  absl::Status TakeProof(const CertificatePtr& proof);
  void KeepProof(CertificatePtr proof);
  void CommitProved();
  void ShowProof(NodeId node);
  bool IsWhole() const;
  void RaiseEnd();
  bool MayElect(LogPosition last, LogPosition lock) const;
  absl::Status CheckWindow();

  // locked_append.cc
  absl::Status OnAppendWithLocks(NodeId from, AppendRequest request);
  bool Has(const Entry& entry) const;
  bool HasRoomFor(const Entry& entry);
  absl::Status Append(Entry entry);
  bool IsOfferedHigher() const;
  absl::Status Stage(NodeId from, AppendRequest request);

  // signing.cc
  absl::Status OnSignRequest(NodeId from, const SignRequest& request);
  bool MaySign(const Position& position) const;
  void AnswerLeader(bool again);

  // certifying.cc
  void LeadRounds();
  bool AdvanceRounds();
  void SignOwn();
  void AskToSign(NodeId node, const Progress& progress, bool again);
  void OnSignReply(NodeId from, const SignReply& reply);
  void OnStaged(NodeId from, Progress& progress, Index last);
  bool IsOutranked() const;

  // membership.cc
  absl::Status CheckNoChangePending() const;
  absl::Status CheckProposedSet(const Configuration& next) const;
  absl::Status CheckPromotion(NodeId node) const;
  absl::Status CheckRemoval(const Configuration& next) const;
  bool IsActive(const Progress& progress) const;
  void ServeMembers(Index next);
  void DismissRemoved();
  void SendRemoved(NodeId node, Index index);
  std::optional<Index> RemovalOf(NodeId node) const;
  void NoteOwnRemoval();
  bool DismissedAsRemoved(NodeId from);
  void OnRemoved(NodeId from, const Removed& removed);
  void HandOverIfRemoved();

  // recovery.cc
  LogPosition PromisedLast() const;
  void MaybeRecovered();
  bool AskedToBeginAgain(NodeId leader, Index match, uint64_t round);
  absl::Status CheckIncarnation(const Message& message);

  // reads.cc
  void RegisterRead(NodeId origin, uint64_t id);
  void BeginReadRound();
  void ConfirmReads();
  void AnswerRead(const RegisteredRead& read, bool confirmed);
  void OnReadRequest(NodeId from, const ReadRequest& request);
  void OnReadReply(NodeId from, const ReadReply& reply);

  // transfer.cc
  struct Transfer {
    NodeId target;
    Term term;  // in which it was asked for
    uint64_t ticks = 0;
    bool told = false;  // the target has been told to campaign
  };
  bool IsTransferring() const { return transfer_.has_value() && role() == Role::kLeader; }
  void TickTransfer();
  void TellTransferTarget();
  void EndTransfer(bool done);
  void NoteLeaderForTransfer(NodeId leader);
  void OnTimeoutNow(NodeId from);

  Options options_;
  HardState hard_state_;
  bool hard_state_dirty_ = false;  // changed since it was last handed out
  RoleState role_;
  Log log_;
  LockState locks_;
  Index commit_;
  Index applied_;
  absl::Status failure_;  // final

  Standing standing_;
  LogPosition promised_;                     // while recovering; otherwise (0, 0)
  std::optional<LogPosition> removed_;       // by this entry, as the own log or another node says
  std::map<NodeId, uint64_t> incarnations_;  // the largest number of each sender
  bool disk_full_ = false;

  uint64_t ticks_ = 0;
  uint64_t election_elapsed_ =
      0;  // since a leader of this term was heard, a vote granted, or a campaign begun
  uint64_t election_timeout_ = 0;  // drawn anew at each reset (Raft paper 5.2)

  LocalReads local_reads_;
  PendingProposals proposals_;
  std::optional<Transfer> transfer_;  // outlives the leadership: its caller is owed an answer

  Effects gathered_;  // messages and outcomes for the next TakeEffects, which fills in the rest
  struct Reported {   // what the driver was told last
    RoleChange role = {};
    std::optional<LogPosition> removed = {};
    Index commit;
    Index applicable;
  } reported_;
};

}  // namespace symbolon::consensus
