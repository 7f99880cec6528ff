// How a leader collects certificates and commit proofs: rules 3 to 5, 7 and 8 of docs/specification/consensus.md.

#include <algorithm>

#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {
namespace {

CertificatePtr Seal(const SignatureRounds::Round& round) {
  auto certificate = std::make_shared<Certificate>();
  certificate->claim = round.claim;
  for (const auto& [voter, signature] : round.signatures)
    certificate->signatures.push_back({voter, signature});
  return certificate;
}

}  // namespace

// Once for all inputs since the last TakeEffects, so that a certificate, a proof and the next position travel together.
void Protocol::LeadRounds() {
  if (configuration().liars() == 0) return;
  SignOwn();
  if (AdvanceRounds()) {
    for (const auto& [node, progress] : AsLeader()->progress) {
      if (!IsFarBehind(progress)) AskToSign(node, progress, /*again=*/false);
    }
  }
  TellTransferTarget();
}

// A round ends before the next of its kind begins. Otherwise steady proposals could keep any from ending.
bool Protocol::AdvanceRounds() {
  SignatureRounds& rounds = AsLeader()->rounds;
  bool is_news = false;
  if (rounds.lock && rounds.lock->IsComplete()) {
    KeepProof(Seal(*std::exchange(rounds.lock, std::nullopt)));
    is_news = true;
  }
  const Configuration voters = Counted().WithoutLearners();
  if (!rounds.lock && rounds.ack && rounds.ack->IsComplete()) {
    Lock(Seal(*std::exchange(rounds.ack, std::nullopt)));
    rounds.lock = {{Claim::Kind::kLock, locks_.lock, voters}, {}};
    is_news = true;
  }
  if (!rounds.ack && rounds.named < log_.last().index) {
    if (const std::optional<Position> end = PositionAt(log_.last().index)) {
      rounds.ack = {{Claim::Kind::kAck, *end, voters}, {}};
      rounds.named = end->index;
      is_news = true;
    }
  }
  // Rule 9: a change has been proved meanwhile.
  for (auto* round : {&rounds.ack, &rounds.lock}) {
    if (!*round || (*round)->claim.voters == voters) continue;
    (*round)->claim.voters = voters;
    (*round)->signatures.clear();
    is_news = true;
  }
  if (is_news) SignOwn();
  return is_news;
}

// Rule 1: like any voter's, its signatures count once its disk has what they claim.
void Protocol::SignOwn() {
  SignatureRounds& rounds = AsLeader()->rounds;
  const auto sign = [this](SignatureRounds::Round& round) {
    if (round.claim.voters.IsVoter(id()) && !round.signatures.contains(id()))
      round.signatures[id()] = options_.certifying.sign(round.claim);
  };
  if (rounds.ack && rounds.ack->claim.position.index <= log_.durable()) sign(*rounds.ack);
  if (rounds.lock && !locks_.is_dirty && locks_.written_by == PersistToken()) sign(*rounds.lock);
}

void Protocol::AskToSign(NodeId node, const Progress& progress, bool again) {
  if (configuration().liars() == 0) return;
  // A request of the leader would keep the target from campaigning.
  if (IsTransferring() && transfer_->told && node == transfer_->target) return;
  const SignatureRounds& rounds = AsLeader()->rounds;
  SignRequest request{.named = rounds.ack ? rounds.ack->claim.position : Position(),
                      .certificate = locks_.certificate,
                      .proof = locks_.proof,
                      .again = again};
  const Index proved = PositionOf(locks_.proof).index;
  if (again && IsActive(progress) && Index(0) < progress.match() && progress.match() < proved) {
    if (auto path = options_.certifying.path(progress.match(), proved)) {
      request.held = progress.match();
      request.path = *std::move(path);
    }
  }
  Send(node, std::move(request));
}

void Protocol::OnSignReply(NodeId from, const SignReply& reply) {
  Leader* leader = AsLeader();
  if (leader == nullptr || configuration().liars() == 0) return;
  const auto count = [&](std::optional<SignatureRounds::Round>& round, const SignReply::Part& part) {
    if (!round || round->claim.position.index != part.index || round->IsComplete()) return;
    if (!round->claim.voters.IsVoter(from) || round->signatures.contains(from)) return;
    // An honest voter may have counted with other voters. It signs again when it has this leader's proof.
    if (options_.certifying.check(from, round->claim, part.signature) != Signing::Check::kGood) return;
    round->signatures[from] = part.signature;
    leader->has_news = true;
  };
  count(leader->rounds.ack, reply.ack);
  count(leader->rounds.lock, reply.lock);
  if (Counted().IsVoter(from) && !IsUpToDate(locks_.lock.in_log(), reply.locked_at))
    leader->rounds.is_outranked = true;
}

void Protocol::OnStaged(NodeId from, Progress& progress, Index last) {
  progress.Staged(last);
  SignatureRounds& rounds = AsLeader()->rounds;
  if (!Counted().IsVoter(from) || last <= std::max(commit_, rounds.staged[from])) return;
  rounds.staged[from] = last;
  rounds.staged_at = ticks_;
}

// Rule 8: a liar's vote may have elected this node against a voter that it needs, and that cannot follow it. The higher lock may
// be a lie too, and a new term drops what is staged. So the leader stays while a voter stages.
bool Protocol::IsOutranked() const {
  const Leader& leader = std::get<Leader>(role_);
  return leader.rounds.is_outranked && commit_ < leader.term_start &&
         ticks_ - std::max(leader.since, leader.rounds.staged_at) >= 2 * options_.election_ticks;
}

}  // namespace symbolon::consensus
