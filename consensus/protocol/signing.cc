// What a follower signs: rules 1, 3, 4, 9 and 10 of docs/specification/consensus.md.

#include "base/status_macros.h"
#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {

// Rule 4: only the leader's certificates count. Otherwise a former leader could spoil term after term with those that it kept back.
absl::Status Protocol::OnSignRequest(NodeId from, const SignRequest& request) {
  RETURN_IF_ERROR(FollowLeader(from));
  RETURN_IF_ERROR(TakeProof(request.proof));
  if (!uses_locks()) return absl::OkStatus();
  const Position proved = PositionOf(locks_.proof);
  if (request.again && IsAbove(proved, PositionOf(request.proof))) ShowProof(from);
  // Rule 7: a node that catches up learns piece by piece that its entries are committed.
  if (commit_ < request.held && request.held < proved.index && proved == PositionOf(request.proof)) {
    const std::optional<Position> held = PositionAt(request.held);
    if (held && options_.certifying.is_path(*held, proved, request.path)) AdvanceCommit(request.held);
  }

  SigningState& signing = std::get<Follower>(role_).signing;
  if (request.named.term == term() && IsAbove(request.named, signing.named)) signing.named = request.named;
  const Position certified = PositionOf(request.certificate);
  if (certified.term <= term() && IsAbove(certified, PositionOf(signing.offered)) &&
      !IsAbove(locks_.lock, certified)) {
    if (request.certificate->claim.kind != Claim::Kind::kAck)
      return absl::InvalidArgumentError("a certificate without ACKs");
    RETURN_IF_ERROR(CheckCertificate(*request.certificate));
    signing.offered = request.certificate;
  }
  AnswerLeader(request.again);
  for (const Position& shown : {request.named, certified, proved}) {
    const bool is_here = shown.term == term() && shown.index > commit_ && log_.Holds(shown.in_log());
    if (is_here && !Holds(shown)) return TwoLogsError(shown.index);
  }
  return absl::OkStatus();
}

bool Protocol::MaySign(const Position& position) const {
  if (position.term != term() || position.index <= commit_) return false;  // rule 1
  if (Counted().liars() == 0 || !Counted().IsVoter(id()) || position.index < CountedIndex())
    return false;  // rule 9
  if (!Holds(position)) return false;
  return Holds(locks_.lock) && IsWhole();  // rules 3 and 10
}

// After anything that may have changed the log or what the leader wants.
void Protocol::AnswerLeader(bool again) {
  CommitProved();
  Follower& follower = std::get<Follower>(role_);
  SigningState& signing = follower.signing;
  if (IsOfferedHigher() && Holds(signing.offered->position())) Lock(signing.offered);

  bool is_news = false;
  const auto sign = [&](Claim::Kind kind, const Position& position, SigningState::Signed& newest) {
    if (!MaySign(position)) return SignReply::Part();
    Claim claim{kind, position, Counted().WithoutLearners()};
    if (claim != newest.claim) {
      newest.signature = options_.certifying.sign(claim);
      newest.claim = std::move(claim);
      is_news = true;
    }
    return SignReply::Part{position.index, newest.signature};
  };
  const SignReply reply{.ack = sign(Claim::Kind::kAck, signing.named, signing.ack),
                        .lock = sign(Claim::Kind::kLock, PositionOf(signing.offered), signing.lock),
                        .locked_at = locks_.lock.in_log()};
  const bool is_asked = std::max(signing.named.index, PositionOf(signing.offered).index) > commit_;
  if (!is_news && !(again && is_asked)) return;
  RaiseEnd();
  Send(*follower.leader, reply, Needs::kEverything);  // rule 1: the entries and the lock are durable first
}

}  // namespace symbolon::consensus
