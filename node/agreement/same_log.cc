// How the nodes come to the same log again when a leader has sent each of them other entries: docs/consensus.md, "Every node has the
// same entries".

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "node/agreement/agreement.h"

namespace symbolon::node {
namespace {

// What a majority has becomes final within a few milliseconds, as a rule. Until then a node says so this often.
constexpr uint64_t kTicksBetweenRoots = 3;
// In election timeouts. Another voter that keeps the same entries is heard often within this time.
constexpr int64_t kKeepAloneFor = 8;

}  // namespace

// What stays in this log, whoever leads: what is stored, and what this node has signed. The latter binds only as long as no majority
// has signed more.
consensus::Index Agreement::Promised(const consensus::Raft& raft) const {
  const consensus::Index stored =
      std::max(raft.commit(), consensus::Index(applying_->ledger()->applied_index()));
  const storage::SignedTree promised = applying_->ledger()->last_signed();
  const consensus::Index end(promised.size);
  const bool binds = applying_->promises_bind() && end > stored;
  return binds && proposing_->tail().RootAt(end) == promised.root ? end : stored;
}

// And what a majority has, as far as this node knows: others may have signed it.
consensus::Index Agreement::Kept(const consensus::Raft& raft) const {
  const consensus::Index promised = Promised(raft);
  return shared_.last > promised && proposing_->tail().RootAt(shared_.last) == shared_.root ? shared_.last
                                                                                            : promised;
}

consensus::Term Agreement::KeptIn(const consensus::Raft& raft) const {
  return raft.TermAt(Kept(raft)).value_or(consensus::Term());
}

// The leader has other entries than this node. Where their terms differ Raft settles it. Where they do not, an earlier leader has
// sent each node something else, and Raft would not notice.
absl::Status Agreement::GiveWay(consensus::Raft& raft, const consensus::Message& message,
                                const consensus::AppendRequest& append) {
  const auto parting = proposing_->tail().FindParting(append);
  if (!parting) return absl::OkStatus();
  const consensus::Index kept = Kept(raft);
  const consensus::Index fixed = std::max(kept, claimed_.agreed(message.term));
  const bool before_entries = parting->at <= append.prev.index;
  const consensus::Index first = before_entries ? Next(fixed) : parting->at;
  if (parting->at > fixed) {
    if (parting->by_term && before_entries) return absl::OkStatus();  // Raft looks for the place
    if (applying_->Cut(first)) return parting->by_term ? absl::OkStatus() : CutLog(raft, first);
  }
  guard_.Distrust(message.from);
  if (parting->at <= kept) {
    TellWhatIsKept(raft, parting->at);
    if (!shared_.refusing_ticks) shared_.refusing_ticks = 0;
    if (std::exchange(shared_.refused_in, message.term) == message.term)
      shared_.insisting.insert(message.from);
  }
  return absl::InvalidArgumentError(
      fmt::format("it has another log up to entry {}, which this node {}", parting->at,
                  parting->at <= kept || parting->at > fixed ? "keeps" : "got from this leader itself"));
}

void Agreement::TellWhatIsKept(const consensus::Raft& raft, consensus::Index last) {
  const auto root = proposing_->tail().RootAt(last);
  if (!root) return;
  const consensus::LogRoot kept{.last = last,
                                .root = *root,
                                .is_kept = true,
                                .kept_in = last <= Promised(raft) ? consensus::Term() : KeptIn(raft),
                                .keeps_more = last < Kept(raft)};
  for (const consensus::Message& message : log_roots_.TellKept(raft, kept)) peers_.Send(message);
}

// The others may not know yet that a majority has the same log as they. Then the next leader could cut it there.
void Agreement::RepeatWhatIsKept(const consensus::Raft& raft) {
  const consensus::Index kept = Kept(raft);
  for (const auto& [node, at] : std::exchange(disputed_, {})) TellWhatIsKept(raft, std::min(at, kept));
  const bool is_final = kept.value() <= applying_->ledger()->applied_index();
  if (!is_final && ++ticks_ % kTicksBetweenRoots == 0) TellWhatIsKept(raft, kept);
}

// A dishonest leader can arrange that only this node learns of a majority. Nobody believes one voter, and the others may need it for
// their own majority.
void Agreement::StopKeepingAlone() {
  // Of two leaders that insist, one is honest. Two honest voters would have outvoted it. So only the liar says that it keeps these entries, too.
  if (shared_.insisting.size() >= 2) shared_ = {};
  if (!shared_.refusing_ticks) return;
  if (++*shared_.refusing_ticks <= kKeepAloneFor * context_->config.consensus.election_ticks) return;
  shared_.last = std::min(shared_.last, std::exchange(shared_.seconded, consensus::Index()));
  shared_.root = proposing_->tail().RootAt(shared_.last).value_or(Digest());
  shared_.refusing_ticks.reset();
}

// The leader may remember that this node acknowledged what it has dropped since. It gets the answer of a node that lost entries.
absl::Status Agreement::AskToBeginAgain(const consensus::Raft& raft, const consensus::Message& message) {
  const bool has_dropped =
      message.term == cut_in_ && cut_in_ == raft.term() && MatchOf(message) > raft.last().index;
  if (!has_dropped || guard_.IsDistrusted(message.from)) return absl::OkStatus();
  const consensus::AppendReply again{.prev = raft.last().index, .hint = raft.last(), .recovering = true};
  if (loop_->is_term_durable())
    peers_.Send({raft.id(), message.from, raft.term(), again, store_->incarnation()});
  return absl::AbortedError(
      "it counts on entries that this node has dropped, and was asked to send them again");
}

absl::Status Agreement::CutLog(consensus::Raft& raft, consensus::Index first) {
  context_->log->Warning("entries_replaced", {{"from", first.value()},
                                              {"consequence",
                                               "a leader has sent this node other entries than "
                                               "the others: it takes theirs"}});
  RETURN_IF_ERROR(raft.Forget(first));
  cut_in_ = raft.term();
  proposing_->OnCut(first);
  claimed_.OnCut(first);
  log_roots_.OnCut(first);
  if (shared_.last >= first) shared_ = {};
  if (newest_shared_.index >= first) newest_shared_ = {};
  return absl::OkStatus();
}

// Everything that this node has not promised: a majority has something else there, or two others keep something else.
void Agreement::GiveUpLog(consensus::Raft& raft) {
  shared_ = {};
  newest_shared_ = {};
  const consensus::Index first = Next(Promised(raft));
  if (first > raft.last().index || !applying_->Cut(first)) return;
  // That log was the leader's.
  if (raft.leader() && claimed_.agreed(raft.term()) >= first) guard_.Distrust(*raft.leader());
  if (const absl::Status status = CutLog(raft, first); !status.ok()) context_->Fail(status);
}

void Agreement::GiveUpLog() {
  loop_->Post([this](consensus::Raft* raft) {
    if (raft != nullptr && !raft->uses_locks()) GiveUpLog(*raft);
  });
}

// Whoever leads with entries that others will never take can commit nothing, and its log would keep the others from leading. A
// follower with such entries would follow nobody.
void Agreement::GiveUpIfOutvoted(consensus::Raft& raft) {
  outvoted_ticks_ = log_roots_.IsOutvoted(raft, Promised(raft), KeptIn(raft)) ? outvoted_ticks_ + 1 : 0;
  if (outvoted_ticks_ == 0) return;
  const consensus::Index agreed = claimed_.agreed(raft.term());
  if (!raft.leader() || agreed <= Promised(raft)) return GiveUpLog(raft);
  // The leader may have signed what this node has acknowledged. So at first only the entries after `agreed` go, which earlier leaders left.
  if (log_roots_.IsOutvoted(raft, agreed, KeptIn(raft))) {
    if (agreed >= raft.last().index || !applying_->Cut(Next(agreed))) return;
    if (const absl::Status status = CutLog(raft, Next(agreed)); !status.ok()) context_->Fail(status);
    return;
  }
  // And it waits: the two voters may have given up what they kept, and will say so when they have this leader's entries.
  if (outvoted_ticks_ > 2 * context_->config.consensus.election_ticks) GiveUpLog(raft);
}

void Agreement::NoteKept(const consensus::Raft& raft, consensus::NodeId by,
                         const consensus::LogRoot& theirs) {
  const auto own = proposing_->tail().RootAt(theirs.last);
  if (own && *own != theirs.root) {
    // Its log may be shorter, so it must hear what this node has at that place.
    if (theirs.last <= Kept(raft)) disputed_[by] = theirs.last;
  } else if (shared_.refusing_ticks && raft.configuration().IsVoter(by)) {
    // Also when it is ahead: it may have signed what this node keeps.
    shared_.seconded = std::max(shared_.seconded, theirs.last);
  }
}

void Agreement::CompareLogs(const consensus::Raft& raft) {
  const LogTail& tail = proposing_->tail();
  const consensus::Index agreed = std::min(claimed_.agreed(raft.term()), raft.durable());
  const LogRoots::Knowledge known = log_roots_.Compare(raft, tail, agreed, claimed_.said(raft.term()));
  std::optional<consensus::LogRoot> kept;
  // Raft paper 5.4.2: what is older than the term may still be replaced.
  const consensus::LogPosition shared{known.shared, raft.term()};
  if (!IsUpToDate(newest_shared_, shared) && raft.TermAt(shared.index) == shared.term &&
      !log_roots_.MayHaveRival(raft, tail)) {
    newest_shared_ = shared;
    const std::optional<Digest> root = tail.RootAt(known.shared);  // none: it is final
    shared_ = {known.shared, root.value_or(Digest())};
    if (root)
      kept = {.last = known.shared,
              .root = *root,
              .is_kept = true,
              .kept_in = raft.term(),
              .keeps_more = known.shared < Promised(raft)};
  }
  if (loop_->is_term_durable()) {
    for (const consensus::Message& message : log_roots_.Tell(raft, tail, agreed, kept)) peers_.Send(message);
  }
  applying_->SetKept(known.storable, known.signable);
  applying_->OnApplicable(claimed_.applicable(raft));
  if (!known.leader_lies || !raft.leader() || guard_.IsDistrusted(*raft.leader())) return;
  OnLeaderLies(*raft.leader(), raft.term());
}

}  // namespace symbolon::node
