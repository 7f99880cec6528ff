#include "node/applying/head_rounds.h"

#include <algorithm>
#include <functional>

namespace symbolon::node {

std::shared_ptr<const HeadVoters> HeadVotersOf(const ledger::Membership& membership) {
  auto voters = std::make_shared<HeadVoters>();
  voters->liars = membership.in_force.liars;
  for (const ledger::Member& member : membership.in_force.members) {
    if (member.kind != ledger::NodeKind::kVoter) continue;
    voters->emplace(member.number, membership.registry->FindNode(member.number)->node->log_key);
  }
  return voters;
}

bool IsSignedByMajority(ByteView head, const std::vector<ledger::HeadSignature>& signatures,
                        const HeadVoters& voters, const std::vector<ledger::HeadSignature>& known) {
  uint64_t last = 0;
  for (const ledger::HeadSignature& signature : signatures) {
    const auto voter = voters.find(signature.node);
    if (signature.node <= last || voter == voters.end()) return false;
    const bool is_known = std::find(known.begin(), known.end(), signature) != known.end();
    if (!is_known && !ledger::VerifyHeadSignature(head, signature, voter->second)) return false;
    last = signature.node;
  }
  return signatures.size() >= voters.quorum();
}

uint64_t TimeOfMajority(const std::vector<ledger::HeadSignature>& signatures, const HeadVoters& voters) {
  std::vector<uint64_t> times;
  for (const ledger::HeadSignature& signature : signatures) times.push_back(signature.time_ms);
  std::sort(times.begin(), times.end(), std::greater<>());
  return times[voters.size() / 2];
}

std::optional<uint64_t> FindBackdater(const std::vector<ledger::HeadSignature>& signatures,
                                      const HeadVoters& voters) {
  constexpr uint64_t kTooOldMs = 60'000;
  const size_t majority = voters.size() / 2 + 1;
  if (signatures.size() != majority || majority >= voters.size()) return std::nullopt;
  std::vector<ledger::HeadSignature> by_time = signatures;
  std::sort(by_time.begin(), by_time.end(),
            [](const auto& a, const auto& b) { return a.time_ms < b.time_ms; });
  if (by_time[1].time_ms - by_time[0].time_ms <= kTooOldMs) return std::nullopt;
  return by_time[0].node;
}

bool HeadRounds::HasEnoughSignatures() const {
  return signatures_.size() >= voters_->quorum();
}

MonotonicTime HeadRounds::Deadline() const {
  return begun_ + (IsMajority() ? 2 * *majority_after_ : MonotonicTime::duration(election_timeout_));
}

bool HeadRounds::IsOver(MonotonicTime now) const {
  if (head_.size == 0 || now >= Deadline()) return true;
  return IsMajority() && std::all_of(responding_.begin(), responding_.end(),
                                     [this](uint64_t node) { return signatures_.contains(node); });
}

bool HeadRounds::ShouldName(uint64_t applied, MonotonicTime now) const {
  if (names_again_ && applied > head_.size) return true;
  if (applied == 0 || !IsOver(now)) return false;
  return applied > head_.size || !IsMajority() || now >= begun_ + kRefresh;
}

MonotonicTime HeadRounds::NextTime(uint64_t applied) const {
  if (head_.size == 0) return kNever;
  return IsMajority() && applied <= head_.size ? begun_ + kRefresh : Deadline();
}

void HeadRounds::Begin(const ledger::Head& head, std::shared_ptr<const HeadVoters> voters,
                       MonotonicTime now) {
  responding_.clear();
  for (const auto& [node, signature] : signatures_) {
    if (voters->contains(node)) responding_.insert(node);
  }
  names_again_ = head.size == head_.size;
  head_ = head;
  bytes_ = ledger::EncodeHead(network_, head);
  voters_ = std::move(voters);
  begun_ = now;
  majority_after_.reset();
  signatures_.clear();
}

void HeadRounds::Add(uint64_t size, const ledger::HeadSignature& signature, MonotonicTime now) {
  if (voters_ == nullptr) return;
  const auto voter = voters_->find(signature.node);
  if (voter == voters_->end()) return;
  if (size != head_.size) {
    responding_.insert(signature.node);  // late, but there: it is waited for again
    return;
  }
  if (signatures_.contains(signature.node)) return;
  if (!ledger::VerifyHeadSignature(bytes_, signature, voter->second)) return;
  signatures_.emplace(signature.node, signature);
  responding_.insert(signature.node);
  if (!IsMajority() && HasEnoughSignatures() && !FindBackdater(Signatures(), *voters_))
    majority_after_ = now - begun_;
}

std::vector<ledger::HeadSignature> HeadRounds::Signatures() const {
  std::vector<ledger::HeadSignature> out;
  for (const auto& [node, signature] : signatures_) out.push_back(signature);
  return out;
}

// A backdated head is better than none: the voter may only have a wrong clock, and the others may be down.
std::optional<ledger::SignedHead> HeadRounds::Final(MonotonicTime now) const {
  if (voters_ == nullptr || !HasEnoughSignatures()) return std::nullopt;
  if (!IsMajority() && now < Deadline()) return std::nullopt;
  return ledger::SignedHead{head_, Signatures()};
}

}  // namespace symbolon::node
