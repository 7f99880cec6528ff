// A dishonest member's lies about certificates and locks.

#include "node/agreement/certifying.h"
#include "tests/simulation/dishonest_member.h"

namespace symbolon::simulation {

using consensus::CertificatePtr;
using consensus::Claim;

void DishonestMember::LearnCertificates(const consensus::Message& message) {
  constexpr size_t kKept = 8;
  const auto keep = [](std::vector<CertificatePtr>& list, const CertificatePtr& certificate) {
    if (certificate == nullptr ||
        (!list.empty() && !IsAbove(certificate->position(), list.back()->position())))
      return;
    if (list.size() == kKept) list.erase(list.begin());
    list.push_back(certificate);
  };
  if (const auto* request = std::get_if<consensus::SignRequest>(&message.body)) {
    keep(certificates_, request->certificate);
    keep(commit_proofs_, request->proof);
  }
}

void DishonestMember::ChangeLocks(consensus::Message& message) {
  const consensus::LogPosition highest{last_ + 1000, message.term};
  // The voters at the end of a log count its votes. The same for all nodes in a term, or their votes would not add up.
  const auto claim = [&](consensus::LogPosition& lock, consensus::LogPosition& last) {
    if (!Tells(Lie::kFalseLocks, 1)) return;
    lock = highest;
    Random chance = world_->Chance("end of the log", message.term.value());
    if (chance.Chance(0.3)) last.index = consensus::Index(chance.Below(2 * last.index.value() + 1));
  };
  if (auto* pre_vote = std::get_if<consensus::PreVoteRequest>(&message.body))
    claim(pre_vote->lock, pre_vote->last);
  if (auto* vote = std::get_if<consensus::VoteRequest>(&message.body)) claim(vote->lock, vote->last);
  if (auto* reply = std::get_if<consensus::AppendReply>(&message.body);
      reply && Tells(Lie::kFalseStaging, 0.7))
    FeignStaging(*reply);
  if (auto* reply = std::get_if<consensus::SignReply>(&message.body); reply && Tells(Lie::kFalseLocks, 1))
    reply->locked_at = highest;
  auto* request = std::get_if<consensus::SignRequest>(&message.body);
  if (request == nullptr) return;
  // The same for one node as long as the term lasts, so that the nodes are left with different locks.
  const uint64_t kept = world_->Chance("hoard", message.term.value() * 100 + message.to.value()).Below(3);
  if (kept > 0 && Tells(Lie::kHoarding, 1)) {
    request->proof = nullptr;
    if (kept > 1) request->certificate = nullptr;
  }
  if (request->proof != nullptr && Tells(Lie::kFalseCertificates, 0.2)) {
    request->certificate = Falsified(request->certificate, request->named);
    request->proof = Falsified(request->proof, request->named);
    request->held = AnyIndex();
  }
}

// A leader stays in office as long as a voter gets further with this.
void DishonestMember::FeignStaging(consensus::AppendReply& reply) {
  const consensus::Index prev = AnyIndex();
  reply = {.prev = prev, .hint = {prev + chance_.Between(1, 3), term_}, .round = reply.round};
}

// Also in a term that another node leads.
void DishonestMember::ShowHoarded() {
  const CertificatePtr proof = chance_.Pick(commit_proofs_);
  Send(AnyOther(), consensus::Term(0), consensus::ProofNotice{proof});
  if (certificates_.empty()) return;
  Send(AnyOther(), term_, consensus::SignRequest{.certificate = chance_.Pick(certificates_), .again = true},
       AnyProof());
}

// Whether or not it has the entries, and whatever its lock is.
void DishonestMember::SignAnything(const consensus::Message& message, const consensus::SignRequest& request) {
  if (commit_proofs_.empty()) return;
  const auto sign = [&](Claim::Kind kind, const consensus::Position& position) {
    const Claim claim{kind, position, commit_proofs_.back()->claim.voters};
    return consensus::SignReply::Part{position.index,
                                      node::SignClaim(founders_->network(), claim, files_.log_key)};
  };
  Send(message.from.value(), message.term,
       consensus::SignReply{.ack = sign(Claim::Kind::kAck, request.named),
                            .lock = sign(Claim::Kind::kLock, PositionOf(request.certificate))});
}

// It is made to stand for the named position, which no quorum has signed yet.
CertificatePtr DishonestMember::Falsified(const CertificatePtr& certificate,
                                          const consensus::Position& named) {
  if (certificate == nullptr || named.empty()) return certificate;
  auto changed = std::make_shared<consensus::Certificate>(*certificate);
  changed->claim.position = named;
  const uint64_t how = chance_.Below(4);
  if (how == 0) return changed;
  if (how == 1) changed->claim.voters = consensus::Configuration({self_}, {}, chance_.Below(2));
  changed->signatures.assign(how == 2 ? changed->signatures.size() : 1,
                             {self_, node::SignClaim(founders_->network(), changed->claim, files_.log_key)});
  return changed;
}

}  // namespace symbolon::simulation
