// Locks and commit proofs, in any role. The rules have the numbers of docs/specification/consensus.md, "Certificates and locks".

#include <fmt/format.h>

#include "base/status_macros.h"
#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {

absl::Status Protocol::LoadLocks() {
  if (!uses_locks()) return absl::OkStatus();
  if (!options_.certifying.root)
    return absl::InvalidArgumentError("consensus options: certifying is missing");
  CommitProved();
  // What stands before the switch was stored without a window.
  Index last = locks_.proof != nullptr ? Proved() : std::max(commit_, configuration_index());
  while (last < log_.last().index) {
    ASSIGN_OR_RETURN(const std::vector<Entry> entries,
                     log_.Read(Next(last), log_.last().index, options_.window_bytes));
    for (const Entry& entry : entries) locks_.window.Append(entry);
    last = entries.back().index;
  }
  return absl::OkStatus();
}

std::optional<Digest> Protocol::RootOf(Index last, std::span<const Entry> more) const {
  if (last <= log_.handed()) return options_.certifying.root(last, more);
  std::vector<Entry> unknown;  // to the driver
  for (Index i = Next(log_.handed()); i <= last; i = Next(i)) unknown.push_back(*log_.InTail(i));
  unknown.insert(unknown.end(), more.begin(), more.end());
  return options_.certifying.root(log_.handed(), unknown);
}

std::optional<Position> Protocol::PositionAt(Index index) const {
  const std::optional<Digest> root = index <= log_.last().index ? RootOf(index) : std::nullopt;
  if (!root) return std::nullopt;
  return Position{index, *log_.TermAt(index), *root};
}

// Rule 2: logs match by root. A liar can write two entries of one index and term.
bool Protocol::Holds(const Position& position) const {
  return position.empty() || (log_.Holds(position.in_log()) && RootOf(position.index) == position.root);
}

// Up to here the log is committed, and this node can show it.
Index Protocol::Proved() const {
  return locks_.proof != nullptr ? std::min(commit_, locks_.proof->position().index) : commit_;
}

// Rule 9: a change counts once it is proved. The switch changes no voter, and counts at once (rule 11).
Index Protocol::CountedIndex() const {
  const Index newest = configuration_index();
  if (newest <= Proved() || configurations().previous().liars() == 0) return newest;
  return configurations().IndexAt(Before(newest));
}

// An honest voter signs only for voters that count (rule 9). So it is enough that these are, or lately were, voters at all: then
// one of the signers is honest.
absl::Status Protocol::CheckCertificate(const Certificate& certificate) const {
  const Configuration& named = certificate.claim.voters;
  if (named.liars() == 0 || !options_.certifying.check)
    return absl::InvalidArgumentError("a certificate of voters who use no locks");
  const auto is_named = [&](const Configuration& known) {
    return known.liars() == named.liars() && known.voters() == named.voters();
  };
  if (!is_named(configuration()) && !is_named(configurations().previous()) &&
      !is_named(ConfigurationAt(commit_)) && !is_named(ConfigurationBefore(commit_)) &&
      std::ranges::none_of(options_.certifying.configurations_ahead(), is_named)) {
    return absl::FailedPreconditionError(
        fmt::format("the certificate of entry {} is by {}: this node must hear of new members",
                    certificate.position().index, named.ToString()));
  }
  return CheckSignatures(certificate, options_.certifying);
}

// Rule 4. The log holds it, and it is above the lock.
void Protocol::Lock(CertificatePtr certificate) {
  locks_.lock = certificate->position();
  locks_.certificate = std::move(certificate);
  locks_.is_dirty = true;
}

// Rule 1: one of a later term waits until this node is in that term. Otherwise the node could still sign in an earlier one.
absl::Status Protocol::TakeProof(const CertificatePtr& proof) {
  if (proof == nullptr || proof->position().term > term()) return absl::OkStatus();
  if (!IsAbove(proof->position(), PositionOf(locks_.proof))) return absl::OkStatus();
  if (proof->claim.kind != Claim::Kind::kLock)
    return absl::InvalidArgumentError("a commit proof without LOCKs");
  RETURN_IF_ERROR(CheckCertificate(*proof));
  KeepProof(proof);
  if (role() != Role::kFollower && !Holds(locks_.lock)) BecomeFollower(std::nullopt);  // rule 8
  if (Leader* leader = AsLeader()) leader->has_news = true;
  return absl::OkStatus();
}

// Rule 6: a commit proof becomes the lock even without its entries. A quorum has them.
void Protocol::KeepProof(CertificatePtr proof) {
  if (IsAbove(proof->position(), locks_.lock)) {
    locks_.lock = proof->position();
    locks_.is_dirty = true;
  }
  if (locks_.lock == proof->position()) locks_.certificate = nullptr;
  // Rule 9: once a change is applied, a removed voter may be switched off. Then only this proof lets the others do without it.
  if (configurations().IndexAt(proof->position().index) > PositionOf(locks_.proof).index)
    locks_.is_dirty = true;
  locks_.proof = std::move(proof);
  CommitProved();
}

// Rule 5.
void Protocol::CommitProved() {
  const Position proved = PositionOf(locks_.proof);
  if (proved.index > commit_ && Holds(proved)) AdvanceCommit(proved.index);
}

// Rule 8. Without it a candidate could wait for ever for a voter that is removed.
void Protocol::ShowProof(NodeId node) {
  if (locks_.proof != nullptr) Send(node, Term(0), ProofNotice{locks_.proof}, Needs::kNothing);
}

// Rule 10: the log still holds all that this node may have signed in this term.
bool Protocol::IsWhole() const {
  return locks_.end.term < term() || Holds(locks_.end);
}

void Protocol::RaiseEnd() {
  if (IsUpToDate(locks_.end.in_log(), log_.last()) || !IsWhole()) return;
  if (const std::optional<Position> end = PositionAt(log_.last().index)) {
    locks_.end = *end;
    locks_.is_dirty = true;
  }
}

// Rule 8: the higher lock wins. A longer log proves nothing, because a liar can make one. Rule 11: without locks it is Raft's rule.
bool Protocol::MayElect(LogPosition last, LogPosition lock) const {
  if (locks_.lock.empty() && (lock == LogPosition() || !uses_locks()))
    return IsUpToDate(last, PromisedLast());
  // A proof of votes counts by the voters at `last`, and these must not be former ones.
  if (last.index < commit_) return false;
  return IsUpToDate(lock, locks_.lock.in_log());
}

// Rule 7, for a leader. Its followers learn of a commit proof later than it does, so it leaves them half of the window.
absl::Status Protocol::CheckWindow() {
  if (!uses_locks()) return absl::OkStatus();
  const size_t bytes = locks_.window.BytesBetween(Proved(), Next(log_.last().index));
  return bytes < options_.window_bytes / 2 ? absl::OkStatus() : BusyError(bytes, options_.window_bytes / 2);
}

}  // namespace symbolon::consensus
