#include "consensus/proofs/vote_proofs.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <variant>

#include "base/status_macros.h"

namespace symbolon::consensus {
namespace {

// A node that has a term and no proof comes from a version without proofs. It believes a pre-candidate that is a
// little ahead: otherwise nodes that were stopped in different terms could not elect anybody.
constexpr uint64_t kUnprovenTerms = 1000;

// A candidate that was elected again and again for nothing waits twice as long each time, and 2^3 times as long in the end. So the
// others, whose time begins anew with each vote, can stand for election, too.
constexpr int kMostInVain = 3;

// Fewer requests for the proof of one term are usually lost messages.
constexpr int kDoubtsUntilHelp = 3;

// The sender's own term: of a request for pre-votes the one before (thesis 9.6).
Term OwnTerm(const Message& message) {
  return std::holds_alternative<PreVoteRequest>(message.body) ? Term(message.term.value() - 1) : message.term;
}

// Raft's own rule for who takes no part in an election (thesis 4.2.3, 6.2).
bool HearsLeader(const Raft& raft, uint64_t election_ticks) {
  return raft.role() == Role::kLeader || (raft.leader() && raft.election_elapsed() < election_ticks);
}

}  // namespace

VoteProofs::VoteProofs(Signing signing, uint64_t election_ticks, std::shared_ptr<const VoteProof> stored,
                       std::function<void(const Message&)> send)
    : signing_(std::move(signing)),
      election_ticks_(election_ticks),
      send_(std::move(send)),
      proof_(std::move(stored)) {}

void VoteProofs::SetProof(std::shared_ptr<const VoteProof> proof) {
  proof_ = std::move(proof);
  shown_.clear();
}

// The signatures of the others, and the own one: this node votes for itself.
std::shared_ptr<const VoteProof> VoteProofs::Seal(const Raft& raft, Ballots ballots) const {
  ballots.signatures[raft.id()] = signing_.sign(ballots.ballot);
  auto proof = std::make_shared<VoteProof>();
  proof->ballot = ballots.ballot;
  for (const auto& [voter, signature] : ballots.signatures) proof->signatures.push_back({voter, signature});
  return proof;
}

// Raft has changed its term or role since the last call, perhaps. The proof follows.
void VoteProofs::Update(const Raft& raft) {
  const Term term = raft.term();
  const auto begin = [&](Ballots& ballots, Ballot::Kind kind, Term of) {
    const Ballot ballot{kind, of, raft.id(), raft.last()};
    if (ballots.ballot != ballot) ballots = {ballot, {}};
  };
  if (const auto offered = std::exchange(offered_, nullptr); offered && offered->ballot.term == term) {
    const bool is_better =
        proof_ == nullptr || proof_->ballot.term < term ||
        (proof_->ballot.kind != Ballot::Kind::kVote && offered->ballot.kind == Ballot::Kind::kVote);
    if (is_better) SetProof(offered);
  }
  if (raft.role() == Role::kPreCandidate) begin(pre_votes_, Ballot::Kind::kPreVote, Next(term));
  if (raft.role() == Role::kCandidate && (proof_ == nullptr || proof_->ballot.term < term)) {
    begin(pre_votes_, Ballot::Kind::kPreVote, term);  // a single voter asks nobody
    const bool told = hand_over_ != nullptr && hand_over_->ballot.term == term;
    SetProof(told ? std::exchange(hand_over_, nullptr) : Seal(raft, pre_votes_));
  }
  if (raft.role() == Role::kCandidate) begin(votes_, Ballot::Kind::kVote, term);
  if (raft.role() == Role::kLeader && !LeadsProvenly(raft.id(), term)) SetProof(Seal(raft, votes_));
}

bool VoteProofs::LeadsProvenly(NodeId node, Term term) const {
  return (proof_ != nullptr && proof_->IsOfLeader(term, node)) ||
         (offered_ != nullptr && offered_->IsOfLeader(term, node));
}

bool VoteProofs::IsProven(const Raft& raft, Term term) const {
  return term <= raft.term() || (offered_ != nullptr && offered_->ballot.term == term);
}

// The sender shows its proof with its next message.
absl::Status VoteProofs::Unproven(const Raft& raft, const Message& message) {
  const auto [found, first] = requested_.try_emplace(message.from, ticks_);
  if (first || found->second != ticks_) {
    found->second = ticks_;
    send_({raft.id(), message.from, Term(0), ProofRequest{}});
  }
  return absl::InvalidArgumentError(fmt::format("it shows no proof of its term: {}", Describe(message)));
}

// Signatures take time. So a node that has shown a wrong one is not looked at again in the same tick.
absl::Status VoteProofs::Check(const Message& message, const std::function<absl::Status()>& check) {
  const auto failed = failed_.find(message.from);
  if (failed != failed_.end() && failed->second == ticks_) {
    return absl::InvalidArgumentError(fmt::format("it follows a false proof: {}", Describe(message)));
  }
  absl::Status status = check();
  if (!status.ok()) failed_[message.from] = ticks_;
  return status;
}

absl::Status VoteProofs::CheckSignature(const Message& message, const Ballot& ballot) {
  return Check(message, [&] {
    if (signing_.check(message.from, ballot, message.signature) == Signing::Check::kGood)
      return absl::OkStatus();
    return absl::InvalidArgumentError(fmt::format("the signature is wrong: {}", Describe(message)));
  });
}

// Looks only at a proof that would teach this node something.
absl::Status VoteProofs::CheckProof(const Raft& raft, const Message& message) {
  const VoteProof* proof = message.proof.get();
  if (proof == nullptr || proof->ballot.term < raft.term()) return absl::OkStatus();
  const bool of_leader = proof->ballot.kind == Ballot::Kind::kVote;
  if (proof->ballot.term == raft.term() &&
      (!of_leader || lacking_ == raft.term() || LeadsProvenly(proof->ballot.candidate, raft.term()))) {
    return absl::OkStatus();
  }
  return Check(message, [&] {
    RETURN_IF_ERROR(CheckVoteProof(*proof, signing_, raft));
    offered_ = message.proof;
    // The term has begun all the same. Who stayed behind could never elect anybody together with those who are in it.
    if (of_leader && !MayLead(proof->ballot, raft)) lacking_ = proof->ballot.term;
    return absl::OkStatus();
  });
}

// A vote for this node.
absl::Status VoteProofs::Collect(const Message& message, Ballots& ballots) {
  if (ballots.ballot.term != message.term)
    return absl::OkStatus();  // answers another question: Raft ignores it
  if (ballots.signatures.contains(message.from))
    return absl::OkStatus();  // said again: no work for this node
  RETURN_IF_ERROR(CheckSignature(message, ballots.ballot));
  ballots.signatures[message.from] = message.signature;
  return absl::OkStatus();
}

// This node may have lost the proof of its term, or hold one that the others do not accept. If the quorum needs it, they could then
// never reach its term, and it could never return to theirs. The signature is no vote, and begins no term that has not begun here.
void VoteProofs::HelpToCatchUp(const Raft& raft, const Message& request) {
  if (request.term > raft.term() || HearsLeader(raft, election_ticks_)) return;
  if (doubts_.term != raft.term() || doubts_.of[request.from] < kDoubtsUntilHelp) return;
  // Not during the term's own election, or a liar could get a proof for itself, win each term, and never lead.
  if (ticks_ - doubts_.since < 2 * election_ticks_) return;
  Message reply{raft.id(), request.from, request.term, PreVoteReply{true}};
  reply.signature = signing_.sign(
      {Ballot::Kind::kPreVote, request.term, request.from, std::get<PreVoteRequest>(request.body).last});
  send_(reply);
}

// Not whether the commit index has moved: a former leader can keep commit proofs back, and show one in each term. And who leads
// only for a moment escapes the patience with leaders that bring no heads.
bool VoteProofs::WasInVain(const Raft& raft, const Granted& granted) const {
  return raft.TermAt(raft.commit()).value_or(Term()) < granted.term ||
         ticks_ - granted.tick < 2 * election_ticks_;
}

// A node can vote in the term after its own alone. If the candidate is ahead, this one enters its term first, as it would
// after a refusal, unless it hears a leader.
absl::Status VoteProofs::AdmitPreVoteRequest(Raft& raft, const Message& message) {
  HelpToCatchUp(raft, message);
  const Term theirs = OwnTerm(message);
  const auto granted = granted_.find(message.from);
  if (granted != granted_.end() && granted->second.term != message.term &&
      ticks_ - granted->second.tick < election_ticks_ / 2) {
    return absl::InvalidArgumentError(
        fmt::format("it asked for another term a moment ago: {}", Describe(message)));
  }
  if (granted != granted_.end() && granted->second.term != message.term && granted->second.in_vain > 0 &&
      WasInVain(raft, granted->second) &&
      ticks_ - granted->second.tick < (election_ticks_ / 2) << granted->second.in_vain) {
    return absl::InvalidArgumentError(
        fmt::format("it asks for term after term, and nothing is committed: {}", Describe(message)));
  }
  const bool is_refused = HearsLeader(raft, election_ticks_) && raft.leader() != message.from;
  if (theirs > raft.term() && !is_refused) {
    const bool is_upgraded =
        proof_ == nullptr && raft.term() != Term() && theirs.value() - raft.term().value() <= kUnprovenTerms;
    if (!IsProven(raft, theirs) && !is_upgraded) return Unproven(raft, message);
    if (IsProven(raft, theirs)) RETURN_IF_ERROR(raft.EnterTerm(theirs));
  }
  const bool has_just_voted = raft.hard_state().vote && raft.role() != Role::kPreCandidate &&
                              raft.election_elapsed() < election_ticks_ / 2;
  if (message.term > raft.term() && has_just_voted && !is_refused) {
    return absl::InvalidArgumentError(
        fmt::format("the leader that this node has just voted for may be heard soon: {}", Describe(message)));
  }
  asked_[{message.from, Ballot::Kind::kPreVote}] = {Ballot::Kind::kPreVote, message.term, message.from,
                                                    std::get<PreVoteRequest>(message.body).last};
  return absl::OkStatus();
}

// Only the candidate that the proof names. Anybody else could use it to win the term, and not lead.
absl::Status VoteProofs::AdmitCandidate(const Raft& raft, const Message& message) {
  // Otherwise somebody could keep the proof of the later term, and depose the leader of this one at once.
  if (message.term < newest_pre_vote_) {
    return absl::InvalidArgumentError(
        fmt::format("this node has signed that a later term may begin: {}", Describe(message)));
  }
  if (candidates_.term != message.term) candidates_ = {message.term, {}};
  if (candidates_.proven.contains(message.from)) return absl::OkStatus();
  const VoteProof* proof = message.proof.get();
  if (proof == nullptr || proof->ballot.term != message.term || proof->ballot.candidate != message.from) {
    return Unproven(raft, message);
  }
  if (offered_ != message.proof) {
    RETURN_IF_ERROR(Check(message, [&] { return CheckVoteProof(*proof, signing_, raft); }));
  }
  candidates_.proven.insert(message.from);
  return absl::OkStatus();
}

absl::Status VoteProofs::AdmitTimeoutNow(const Raft& raft, const Message& message) {
  if (message.term == lacking_ || !LeadsProvenly(message.from, message.term)) return Unproven(raft, message);
  auto hand_over = std::make_shared<VoteProof>();
  hand_over->ballot = {Ballot::Kind::kHandOver, Next(message.term), raft.id(), {}};
  hand_over->signatures = {{message.from, message.signature}};
  hand_over->leader = proof_ != nullptr && proof_->IsOfLeader(message.term, message.from) ? proof_ : offered_;
  RETURN_IF_ERROR(CheckSignature(message, hand_over->ballot));
  hand_over_ = std::move(hand_over);
  return absl::OkStatus();
}

absl::Status VoteProofs::Admit(Raft& raft, Message& message) {
  Update(raft);
  if (std::holds_alternative<ProofRequest>(message.body)) {
    shown_.erase(message.from);
    if (doubts_.term != raft.term()) doubts_ = {raft.term(), ticks_, {}};
    doubts_.of[message.from] = std::min(doubts_.of[message.from] + 1, kDoubtsUntilHelp);
  }
  if (message.term == Term(0)) return absl::OkStatus();  // claims no term
  RETURN_IF_ERROR(CheckProof(raft, message));
  if (const auto* reply = std::get_if<PreVoteReply>(&message.body); reply && reply->granted) {
    return Collect(message, pre_votes_);
  }
  if (std::holds_alternative<PreVoteRequest>(message.body)) return AdmitPreVoteRequest(raft, message);
  if (!IsProven(raft, message.term)) return Unproven(raft, message);
  if (message.term < raft.term()) return absl::OkStatus();
  if (const auto* reply = std::get_if<VoteReply>(&message.body); reply && reply->granted) {
    return Collect(message, votes_);
  }
  if (auto* request = std::get_if<VoteRequest>(&message.body)) {
    RETURN_IF_ERROR(AdmitCandidate(raft, message));
    // Only the leader itself can let a node disturb it.
    request->transfer = request->transfer && offered_ != nullptr &&
                        offered_->ballot.kind == Ballot::Kind::kHandOver &&
                        offered_->ballot.candidate == message.from;
    asked_[{message.from, Ballot::Kind::kVote}] = {Ballot::Kind::kVote, message.term, message.from,
                                                   request->last};
  }
  if (std::holds_alternative<TimeoutNow>(message.body)) return AdmitTimeoutNow(raft, message);
  if (IsOfLeader(message.body) && message.term == lacking_) {
    return absl::InvalidArgumentError(
        fmt::format("it leads without what is committed here: {}", Describe(message)));
  }
  if (IsOfLeader(message.body) && !LeadsProvenly(message.from, message.term)) return Unproven(raft, message);
  return absl::OkStatus();
}

void VoteProofs::Sign(const Raft& raft, Message& message) {
  const auto sign_request = [&](Ballot::Kind kind) {
    const auto asked = asked_.find({message.to, kind});
    if (asked != asked_.end() && asked->second.term == message.term)
      message.signature = signing_.sign(asked->second);
  };
  if (const auto* reply = std::get_if<PreVoteReply>(&message.body); reply && reply->granted) {
    sign_request(Ballot::Kind::kPreVote);
    Granted& last = granted_[message.to];
    if (last.term != message.term) {
      const bool in_vain = last.term != Term() && WasInVain(raft, last);
      last.in_vain = in_vain ? std::min(last.in_vain + 1, kMostInVain) : 0;
    }
    last.term = message.term;
    newest_pre_vote_ = std::max(newest_pre_vote_, message.term);
    last.tick = ticks_;
  }
  if (const auto* reply = std::get_if<VoteReply>(&message.body); reply && reply->granted) {
    sign_request(Ballot::Kind::kVote);
  }
  if (std::holds_alternative<TimeoutNow>(message.body)) {
    message.signature = signing_.sign({Ballot::Kind::kHandOver, Next(message.term), message.to, {}});
  }
}

void VoteProofs::Complete(const Raft& raft, Effects& effects) {
  Update(raft);
  if (effects.hard_state && proof_ != nullptr && proof_->ballot.term == effects.hard_state->term) {
    effects.hard_state->proof = EncodeVoteProof(proof_.get());
  }
  for (auto* messages : {&effects.messages_now, &effects.messages_after_persist}) {
    for (Message& message : *messages) {
      Sign(raft, message);
      // With a message of an earlier term it would be forgotten before it is of use.
      if (proof_ == nullptr || OwnTerm(message) != proof_->ballot.term) continue;
      if (shown_.insert(message.to).second) message.proof = proof_;
    }
  }
}

}  // namespace symbolon::consensus
