#pragma once
// Terms and leaders are believed only with proof, so that one dishonest member can neither depose a leader nor act as
// one. This stands between Raft and the network: what lacks its proof is refused, and to Raft that is a lost message.

#include <absl/status/status.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "consensus/effects.h"
#include "consensus/message.h"
#include "consensus/proofs/vote_proof.h"
#include "consensus/raft.h"

namespace symbolon::consensus {

// The rules, for a driver that calls these methods beside those of Raft:
//
// - Who grants a vote or a pre-vote signs it. A candidate whose pre-votes are a majority has a proof of its new term,
//   and one whose votes are a majority has a proof that it leads.
// - A node shows each other node the newest proof that it has, once, with what it says anyway. Who has not got it asks.
// - Who has signed a pre-vote for a term votes in no earlier one.
// - A node enters a later term, and follows a leader, only with proof. It votes only for the candidate that a proof of the
//   term names.
// - A node signs pre-votes only for the term after its own, and for one candidate once in half an election timeout. So
//   nobody can collect proofs of terms to come, nor drive the term up faster than the others elect. A term was in vain if no entry of
//   it or a later one is committed, or its candidate asks again within two election timeouts. That candidate then waits
//   longer each time, up to four election timeouts. Otherwise a member could win each election and never lead.
// - Who has voted signs no pre-vote for half an election timeout. Otherwise a quick member could collect the proof of the
//   next term before the new leader is heard, and depose each leader with it.
// - A node that hears no leader, and is asked for the proof of its term again and again for two election timeouts, also signs
//   the asker's pre-votes up to that term. So nodes in different terms meet again without that proof.
//
// Not thread-safe: belongs to whoever owns the Raft.
class VoteProofs {
 public:
  // `stored`: HardState::proof as the process found it. `send` takes messages that need nothing on the disk.
  VoteProofs(Signing signing, uint64_t election_ticks, std::shared_ptr<const VoteProof> stored,
             std::function<void(const Message&)> send);

  // Before each Raft::Tick.
  void Tick() { ++ticks_; }

  // Before Raft::Step. OK: Raft may have the message. InvalidArgument: it is false, or unproven. FailedPrecondition: its
  // proof names voters of whom this node has not heard.
  absl::Status Admit(Raft& raft, Message& message);

  // After Raft::TakeEffects: adds signatures and proofs to what leaves, and the proof of the term to what is stored.
  void Complete(const Raft& raft, Effects& effects);

 private:
  struct Ballots {  // for this node, in one election
    Ballot ballot;
    std::map<NodeId, Signature> signatures;
  };
  struct Granted {
    Term term;
    uint64_t tick = 0;
    int in_vain = 0;  // how many terms before were in vain
  };

  struct Candidates {
    Term term;
    std::set<NodeId> proven;
  };

  struct Doubts {
    Term term;
    uint64_t since = 0;        // the tick of the first
    std::map<NodeId, int> of;  // how often each has asked for its proof
  };

  void Update(const Raft& raft);
  void SetProof(std::shared_ptr<const VoteProof> proof);
  std::shared_ptr<const VoteProof> Seal(const Raft& raft, Ballots ballots) const;
  absl::Status CheckProof(const Raft& raft, const Message& message);
  absl::Status Check(const Message& message, const std::function<absl::Status()>& check);
  absl::Status CheckSignature(const Message& message, const Ballot& ballot);
  absl::Status Collect(const Message& message, Ballots& ballots);
  void HelpToCatchUp(const Raft& raft, const Message& request);
  bool WasInVain(const Raft& raft, const Granted& granted) const;
  absl::Status AdmitPreVoteRequest(Raft& raft, const Message& message);
  absl::Status AdmitCandidate(const Raft& raft, const Message& message);
  absl::Status AdmitTimeoutNow(const Raft& raft, const Message& message);
  absl::Status Unproven(const Raft& raft, const Message& message);
  bool IsProven(const Raft& raft, Term term) const;
  bool LeadsProvenly(NodeId node, Term term) const;
  void Sign(const Raft& raft, Message& message);

  const Signing signing_;
  const uint64_t election_ticks_;
  const std::function<void(const Message&)> send_;
  uint64_t ticks_ = 0;

  std::shared_ptr<const VoteProof>
      proof_;               // of the own term; null: the node was never in one, or stored none
  std::set<NodeId> shown_;  // who was sent `proof_`
  std::shared_ptr<const VoteProof> offered_;    // holds, and came with the last message
  std::shared_ptr<const VoteProof> hand_over_;  // by the leader, for this node
  Ballots pre_votes_, votes_;
  Doubts doubts_;
  Term lacking_;           // its leader is elected, and lacks what is committed here
  Candidates candidates_;  // those with a proof of their own, in the last term for which votes were asked
  std::map<std::pair<NodeId, Ballot::Kind>, Ballot> asked_;  // the last requests of each candidate
  std::map<NodeId, Granted> granted_;                        // the last pre-vote that each candidate got
  Term newest_pre_vote_;                                     // that this process has signed
  std::map<NodeId, uint64_t> failed_;                        // the tick of the last false proof of each node
  std::map<NodeId, uint64_t> requested_;                     // the tick of the last ProofRequest to each node
};

}  // namespace symbolon::consensus
