// Which entries a follower with locks takes, and which it gives up for them: rules 2, 6, 7 and 9 of docs/specification/consensus.md.

#include <fmt/format.h>

#include <algorithm>
#include <functional>

#include "base/status_macros.h"
#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {
namespace {

// Rule 7: the window has room for each term's first entry. Otherwise a full one could never be committed.
bool OpensTerm(const Entry& entry, Term before) {
  return entry.kind == EntryKind::kNoOp && entry.term > before;
}

absl::Status ContradictsCommitted(Index index) {
  return absl::InvalidArgumentError(
      fmt::format("the leader has another entry {} than the committed one", index));
}

}  // namespace

absl::Status Protocol::OnAppendWithLocks(NodeId from, AppendRequest request) {
  std::vector<Entry>& staged = std::get<Follower>(role_).signing.staged;
  const LogPosition prev = request.prev;
  if (IsOfferedHigher() && !staged.empty() && staged.front().index <= prev.index &&
      prev.index <= staged.back().index && staged[prev.index - staged.front().index].term == prev.term) {
    return Stage(from, std::move(request));
  }
  staged.clear();

  const bool has_term = log_.Holds(prev);
  if (!has_term && prev.index <= commit_) return ContradictsCommitted(prev.index);
  const bool names_root = std::ranges::any_of(request.root, std::identity());
  if (!has_term || (prev.index > commit_ && names_root && RootOf(prev.index) != request.root)) {
    if (has_term && prev.term == term()) return TwoLogsError(prev.index);
    // Terms do not show where two logs of a liar part. A leader that counts on these entries has missed that a disk lost their cut.
    const LogPosition hint = has_term ? LogPosition{commit_, *log_.TermAt(commit_)} : log_.HintFor(prev);
    const bool was_counted = prev.index <= request.match;
    Send(from,
         AppendReply{.prev = prev.index, .hint = hint, .round = request.round, .recovering = was_counted});
    return absl::OkStatus();
  }

  std::vector<Entry>& entries = request.entries;
  const auto unknown = std::ranges::find_if_not(entries, [this](const Entry& entry) { return Has(entry); });
  if (unknown != entries.begin()) request.prev = std::prev(unknown)->position();
  entries.erase(entries.begin(), unknown);
  const Index first = Next(request.prev.index);
  if (!entries.empty() && first <= log_.last().index) {
    if (first <= commit_) return ContradictsCommitted(first);
    if (log_.last().term == term()) return TwoLogsError(first);  // rule 2
    if (first <= locks_.lock.index && Holds(locks_.lock)) return Stage(from, std::move(request));
  }
  return TakeEntries(from, std::move(request));
}

// The log holds the entry before it.
bool Protocol::Has(const Entry& entry) const {
  if (!log_.Holds(entry.position())) return false;
  if (entry.index <= commit_) return true;
  if (const Entry* own = log_.InTail(entry.index)) return *own->data == *entry.data;
  return RootOf(Before(entry.index), std::span(&entry, 1)) == RootOf(entry.index);
}

bool Protocol::HasRoomFor(const Entry& entry) {
  const Index before = Before(entry.index);
  // Rule 9: a change follows only one that is proved.
  if (entry.kind == EntryKind::kConfiguration && ConfigurationAt(before).liars() > 0 &&
      configurations().IndexAt(before) > Proved()) {
    return false;
  }
  return OpensTerm(entry, *log_.TermAt(before)) ||
         locks_.window.BytesBetween(Proved(), entry.index) < options_.window_bytes;
}

absl::Status Protocol::Append(Entry entry) {
  if (uses_locks()) locks_.window.Append(entry);
  return log_.Append(std::move(entry));
}

bool Protocol::IsOfferedHigher() const {
  return IsAbove(PositionOf(std::get<Follower>(role_).signing.offered), locks_.lock);
}

// Rule 6: locked entries give way to a higher certificate and all entries up to it, in one write. With the certificate alone, a
// liar could have every honest copy of its entries cut. Until the entries are complete they wait in memory.
absl::Status Protocol::Stage(NodeId from, AppendRequest request) {
  // An answer would bring the same request again at once.
  if (!IsOfferedHigher() || disk_full_ || request.entries.empty()) return absl::OkStatus();
  Follower& follower = std::get<Follower>(role_);
  SigningState& signing = follower.signing;
  std::vector<Entry>& staged = signing.staged;
  const Position goal = signing.offered->position();
  if (staged.empty()) signing.staged_bytes = 0;
  for (; !staged.empty() && staged.back().index > request.prev.index; staged.pop_back())
    signing.staged_bytes -= staged.back().bytes();
  Term before = request.prev.term;
  for (Entry& entry : request.entries) {
    if (entry.index > goal.index) break;
    if (signing.staged_bytes >= options_.window_bytes && !OpensTerm(entry, before))
      return absl::InvalidArgumentError("the entries of the leader's certificate do not fit into the window");
    before = entry.term;
    signing.staged_bytes += entry.bytes();
    staged.push_back(std::move(entry));
  }
  if (staged.empty()) return absl::OkStatus();
  if (staged.back().index < goal.index) {
    Send(from,
         AppendReply{.prev = request.prev.index, .hint = staged.back().position(), .round = request.round});
    return absl::OkStatus();
  }

  std::vector<Entry> entries = std::exchange(staged, {});
  const Index first = entries.front().index;
  if (first <= commit_ || entries.back().position() != goal.in_log() ||
      RootOf(Before(first), entries) != goal.root)
    return absl::InvalidArgumentError("the leader's entries are not those of its certificate");
  log_.TruncateFrom(first);
  for (Entry& entry : entries) RETURN_IF_ERROR(Append(std::move(entry)));
  Lock(signing.offered);
  follower.proved = goal.index;
  Send(from, AppendReply{.accepted = true, .last = goal.index, .partial = true, .round = request.round},
       Needs::kEverything);
  AnswerLeader(/*again=*/false);
  return absl::OkStatus();
}

}  // namespace symbolon::consensus
