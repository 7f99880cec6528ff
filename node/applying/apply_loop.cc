#include "node/applying/apply_loop.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"

namespace symbolon::node {
namespace {

// The members must be able to replace nodes that do not sign, so a leader and its followers go on without heads after
// this time.
constexpr std::chrono::minutes kGoOnWithoutHeads{10};

}  // namespace

ApplyLoop::ApplyLoop(Options options, Parts parts, Callbacks callbacks)
    : options_(options),
      parts_(parts),
      callbacks_(std::move(callbacks)),
      state_(parts.state->Read([](const ledger::State& state, const ReadViewPtr&) { return state.Copy(); })),
      applicable_(state_.applied_index()),
      voters_(HeadVotersOf(state_.membership())),
      compare_at_(parts.signer->signed_size()),
      rounds_(state_.network(), options.election_timeout),
      next_tell_(parts.runtime->Now()),
      waits_since_(next_tell_),
      last_final_(next_tell_),
      follows_since_(next_tell_),
      worker_(parts.runtime->NewWorker(WorkerKind::kApply, [this] { return Turn(); })) {}

ApplyLoop::~ApplyLoop() {
  Stop();
}

// The log had all of the head's entries when the head was stored. It may have lost writes since, and with a write the cut of other
// entries that stood there before.
absl::StatusOr<uint64_t> ApplyLoop::LastKnownCommitted() const {
  const uint64_t committed = parts_.log->committed().value();
  const auto stored = parts_.store->final_head();
  if (!stored) return committed;
  const ledger::Head& head = stored->head;
  if (head.size <= std::max(applied(), committed)) return head.size;
  if (head.size > parts_.log->LastIndex().value()) return committed;
  ledger::CompactRange tree = state_.ledger_range();
  while (tree.size() < head.size) {
    ASSIGN_OR_RETURN(const auto entries, ReadRange(tree.size() + 1, head.size));
    for (const consensus::Entry& entry : entries) tree.Append(ledger::EntryLeafHash(entry.data->header));
  }
  return tree.Root() == head.ledger_root ? head.size : committed;
}

absl::Status ApplyLoop::ApplyBeforeStart(uint64_t last) {
  while (applied() < last) {
    RETURN_IF_ERROR(ApplyRange(last));
    RETURN_IF_ERROR(Store(pending_.size(), nullptr));
  }
  applicable_ = applied();
  parts_.log->SetCommitted(consensus::Index(applicable_));
  // It is believed no more than one that another node sends.
  if (const auto head = parts_.store->final_head()) TakeFinalHead(*head, parts_.runtime->Now());
  return StoreWhatIsFinal();
}

void ApplyLoop::Start() {
  worker_->Start();
}

void ApplyLoop::Stop() {
  worker_->Stop();
}

void ApplyLoop::CompareWithSigned() {
  const bool signs = parts_.signer->stopped().ok();
  parts_.signer->CheckContinues(applied(), state_.LedgerRoot());
  if (!signs || parts_.signer->stopped().ok()) return;
  callbacks_.signing_stopped(parts_.signer->stopped());
}

void ApplyLoop::SetApplicable(consensus::Index index) {
  {
    const std::lock_guard lock(mutex_);
    if (index.value() <= inbox_.applicable) return;
    inbox_.applicable = index.value();
  }
  Wake();
}

void ApplyLoop::CheckSignaturesSoon() {
  if (!leads_) Wake();
}

void ApplyLoop::SetLeadership(Leadership leadership) {
  leads_ = leadership.leading;
  {
    const std::lock_guard lock(mutex_);
    inbox_.leadership = leadership;
  }
  Wake();
}

// Of each node only the newest counts. So no node has the others wait while its signatures are checked.
void ApplyLoop::Deliver(uint64_t from, HeadMessage message) {
  {
    const std::lock_guard lock(mutex_);
    FromNode& waiting = inbox_.messages[from];
    if (auto* vote = std::get_if<HeadVote>(&message)) {
      waiting.vote = std::move(*vote);
    } else {
      HeadNews& news = std::get<HeadNews>(message);
      if (waiting.news && news.named_size == 0) news.named_size = waiting.news->named_size;
      if (waiting.news && !news.final_head) news.final_head = std::move(waiting.news->final_head);
      waiting.news = std::move(news);
    }
  }
  Wake();
}

void ApplyLoop::StopSigning(std::string why) {
  {
    const std::lock_guard lock(mutex_);
    inbox_.stop_signing = std::move(why);
  }
  Wake();
}

void ApplyLoop::Wake() {
  due_ = kAtOnce;
  worker_->Wake();
}

MonotonicTime ApplyLoop::Turn() {
  if (failed_) return kNever;
  due_ = kAtOnce;
  Inbox inbox;
  {
    const std::lock_guard lock(mutex_);
    std::swap(inbox, inbox_);
    inbox_.applicable = inbox.applicable;
  }
  const uint64_t before = applied();
  if (const absl::Status status = Work(std::move(inbox)); !status.ok()) {
    failed_ = true;
    callbacks_.failed(status);
    return kNever;
  }
  ++steps_;
  // Whoever waits for what was applied gets it in the next turn.
  const bool goes_on = applied() != before || CheckSignaturesAhead();
  const MonotonicTime next = goes_on ? kAtOnce : NextTurn(parts_.runtime->Now());
  due_ = next;
  return next;
}

absl::Status ApplyLoop::Work(Inbox inbox) {
  const MonotonicTime now = parts_.runtime->Now();
  if (inbox.applicable > applicable_) {
    if (applied() == applicable_) waits_since_ = now;
    applicable_ = inbox.applicable;
  }
  if (!inbox.stop_signing.empty()) RETURN_IF_ERROR(StopSigningNow(inbox.stop_signing));
  if (inbox.leadership) TakeLeadership(*inbox.leadership, now);
  PassWaypoint(now);
  for (const auto& [from, waiting] : inbox.messages) {
    if (waiting.vote) ReceiveVote(from, *waiting.vote, now);
    if (waiting.news) ReceiveNews(from, *waiting.news, now);
  }
  // What others wait for goes first: signatures and news of heads, then the disk, then new entries.
  RETURN_IF_ERROR(leadership_.leading ? LeadHeads(now) : AnswerLeader());
  RETURN_IF_ERROR(StoreWhatIsFinal());
  RETURN_IF_ERROR(StoreWithoutHead(now));
  if (std::exchange(view_is_new_, false)) callbacks_.published(parts_.state->view());
  if (const uint64_t last = std::min(FindTarget(now), applicable_); applied() < last) {
    RETURN_IF_ERROR(ApplyRange(last));
    callbacks_.applied(consensus::Index(applied()));
  }
  WatchProgress(now);
  return absl::OkStatus();
}

absl::StatusOr<std::vector<consensus::Entry>> ApplyLoop::ReadRange(uint64_t first, uint64_t last) const {
  const consensus::Index from(first), to(last);
  std::vector<consensus::Entry> entries =
      parts_.buffer->Read(from, to, options_.max_range_bytes, options_.max_range_entries);
  if (entries.empty()) {
    const uint64_t end = std::min<uint64_t>(last, first + options_.max_range_entries - 1);
    ASSIGN_OR_RETURN(entries, parts_.log->Read(from, consensus::Index(end), options_.max_range_bytes));
  }
  if (!entries.empty() && entries.front().index == from) return entries;
  return absl::DataLossError(fmt::format("log entry {} is missing", first));
}

std::vector<ApplyLoop::Decoded> ApplyLoop::Decode(const std::vector<consensus::Entry>& entries) const {
  std::vector<Decoded> out;
  for (const consensus::Entry& entry : entries) {
    Decoded decoded = parts_.decoded->Take(entry.data);
    if (!decoded) {
      decoded = std::make_shared<const ledger::DecodedEntry>(
          ledger::DecodeEntry(entry.data->header, entry.data->body));
    }
    ledger::VerifyAhead(decoded->payload, state_.registry(), *parts_.memo);
    out.push_back(std::move(decoded));
  }
  return out;
}

// Only the memo learns of the result, so it does not matter if the log is cut later. A leader has checked its entries already.
bool ApplyLoop::CheckSignaturesAhead() {
  constexpr size_t kEntriesInTurn = 8;  // A message about heads waits no longer than for these.
  if (leadership_.leading) return false;
  const consensus::Index first(std::max(checked_ahead_, applied()) + 1),
      last(applied() + options_.max_range_entries);
  const std::vector<consensus::Entry> entries = parts_.buffer->Read(first, last, SIZE_MAX, kEntriesInTurn);
  for (const consensus::Entry& entry : entries) {
    if (const Decoded decoded = parts_.decoded->Find(entry.data))
      ledger::VerifyAhead(decoded->payload, state_.registry(), *parts_.memo);
    checked_ahead_ = entry.index.value();
  }
  return !entries.empty();
}

absl::Status ApplyLoop::ApplyRange(uint64_t last) {
  ASSIGN_OR_RETURN(const std::vector<consensus::Entry> entries, ReadRange(applied() + 1, last));
  Range range;
  range.entries = Decode(entries);
  for (const consensus::Entry& entry : entries) range.bytes.push_back(entry.bytes());
  for (const Decoded& entry : range.entries) {
    auto outcome = state_.Apply(*entry, *parts_.store, parts_.memo);
    if (!outcome.ok()) return Annotate(outcome.status(), fmt::format("applying entry {}", applied() + 1));
    // A verifier who is shown an entry cannot see its verdict: the signatures vouch for what proofs rely on. So no node
    // signs over an entry that is false there. Only a faulty or lying leader writes such entries.
    if (ledger::IsLeadersFault(outcome->verdict)) {
      RETURN_IF_ERROR(
          StopSigningNow(fmt::format("entry {}, made by the leader of term {}, is false: {}", outcome->index,
                                     entry->header.term, ledger::VerdictName(outcome->verdict))));
    }
    if (outcome->membership_changed) voters_ = HeadVotersOf(state_.membership());
    if (applied() == compare_at_) CompareWithSigned();
    range.outcomes.push_back(*std::move(outcome));
  }
  range.changes = state_.TakeChanges();
  pending_.push_back(std::move(range));
  parts_.buffer->DropThrough(consensus::Index(applied()));
  ++steps_;
  return absl::OkStatus();
}

absl::Status ApplyLoop::StoreWhatIsFinal() {
  if (!final_) return absl::OkStatus();
  const ReadViewPtr view = parts_.state->view();
  const uint64_t size = final_->head.size;
  const auto at_time = [this](const HeadVoters& voters) {
    return std::make_shared<const FinalHead>(FinalHead{*final_, TimeOfMajority(final_->signatures, voters)});
  };
  if (readers_lag_) {
    if (size != applied()) return absl::OkStatus();  // readers get a copy of this state
    if (pending_.empty()) RETURN_IF_ERROR(parts_.store->RenewHead(*final_));
    return Store(pending_.size(), at_time(*voters_));
  }
  const auto last = std::find_if(pending_.begin(), pending_.end(), [size](const Range& range) {
    return range.head && range.head->size == size;
  });
  const bool is_pending = last != pending_.end();
  // The same state with newer signatures, or a state that was shown before its head became final.
  const bool is_shown = view->applied_index == size && (!view->head || view->head->signed_head != *final_);
  if (!is_pending && !is_shown) return absl::OkStatus();
  const auto head = at_time(is_pending ? *last->voters : *HeadVotersOf(view->membership->membership));
  if (is_pending) return Store(static_cast<size_t>(last - pending_.begin()) + 1, head);
  // Only its date matters after a crash: so not each signature that comes late is a write.
  constexpr uint64_t kWorthAWriteMs = 5000;
  if (view->head_size() != size || head->time_ms >= view->head->time_ms + kWorthAWriteMs ||
      head->time_ms + kWorthAWriteMs <= view->head->time_ms) {
    RETURN_IF_ERROR(parts_.store->RenewHead(*final_));
  }
  return Show(0, head);
}

absl::Status ApplyLoop::StoreWithoutHead(MonotonicTime now) {
  if (pending_.empty()) return absl::OkStatus();
  // Leaders tell members of heads. As long as this node has not applied how it became one, there are none for it, nor
  // after it was removed. A mirror reads them.
  const auto& members = state_.membership().in_force.members;
  const bool is_told = leadership_.leading || options_.self == 0 ||
                       std::any_of(members.begin(), members.end(), [this](const ledger::Member& member) {
                         return member.number == options_.self;
                       });
  const bool gives_up = leadership_.leader != 0 && now - last_final_ >= kGoOnWithoutHeads;
  if (!is_told || gives_up) return Store(pending_.size(), nullptr);
  // There will be no heads of the sizes that a node passes while it catches up.
  const bool may_lag = !leadership_.leading || MustCatchUp();
  if (!may_lag || pending_.size() < options_.max_pending_ranges) return absl::OkStatus();
  const ReadViewPtr view = parts_.state->view();
  if (readers_lag_ && applied() - view->applied_index > options_.max_reader_lag) {
    return Store(pending_.size(), nullptr);
  }
  if (!view->is_proved()) return Store(1, nullptr);
  RETURN_IF_ERROR(Write(pending_.front(), nullptr));
  pending_.pop_front();
  readers_lag_ = true;
  return absl::OkStatus();
}

absl::Status ApplyLoop::Write(const Range& range, const ledger::SignedHead* head) {
  std::vector<storage::AppliedEntry> rows;
  for (size_t i = 0; i < range.entries.size(); ++i) {
    rows.push_back({range.entries[i].get(), &range.outcomes[i]});
  }
  RETURN_IF_ERROR(parts_.store->Apply(rows, range.changes, head));
  for (size_t i = 0; i < range.entries.size(); ++i) {
    if (range.outcomes[i].verdict != ledger::Verdict::kAccepted) continue;
    const ledger::DecodedPayload& payload = range.entries[i]->payload;
    if (const auto part = ledger::SignedPartOf(payload))
      callbacks_.accepted(part->issuer, part->key_id, range.bytes[i]);
    if (payload.decision() != nullptr) callbacks_.accepted("", 0, range.bytes[i]);
  }
  parts_.log->SetCommitted(consensus::Index(range.changes.meta.place.index));
  state_.SourceKnows(range.changes.meta.place.attestation_count);
  ++steps_;
  return absl::OkStatus();
}

// The head goes to the disk with the first range that it covers. So a start after a crash between two ranges applies
// the rest again, and can prove the state.
absl::Status ApplyLoop::Store(size_t ranges, const std::shared_ptr<const FinalHead>& head) {
  for (size_t i = 0; i < ranges; ++i) {
    RETURN_IF_ERROR(Write(pending_[i], head ? &head->signed_head : nullptr));
  }
  return Show(ranges, head);
}

// Reads files for the view before the lock is taken. Readers that lag get a copy of the state, which must be the one that is
// shown: then all ranges are.
absl::Status ApplyLoop::Show(size_t ranges, const std::shared_ptr<const FinalHead>& head) {
  const ReadViewPtr before = parts_.state->view();
  ReadView next = *before;
  if (head) next.head = head;
  const ledger::Place place = readers_lag_ ? state_.place()
                              : ranges > 0 ? pending_[ranges - 1].changes.meta.place
                                           : ledger::Place();
  if (readers_lag_ || ranges > 0) {
    next.applied_index = place.index;
    next.applied_time_ms = place.time_ms;
    next.attestation_count = place.attestation_count;
  }
  std::optional<ledger::Membership> membership;
  for (size_t i = 0; i < ranges; ++i) {
    const Bytes& changed = pending_[i].changes.membership;
    if (changed.empty()) continue;
    ASSIGN_OR_RETURN(membership, ledger::DecodeMembership(changed, state_.network()));
  }
  if (readers_lag_) membership = state_.membership();
  if (membership) {
    ASSIGN_OR_RETURN(next.membership, ViewMembership(*membership, before->membership.get(), *parts_.store));
  }
  std::optional<ledger::State> copy;
  if (std::exchange(readers_lag_, false)) copy = state_.Copy();
  parts_.state->Write([&](ledger::State& state, ReadViewPtr& view) {
    for (size_t i = 0; i < ranges && !copy; ++i) {
      const Range& range = pending_[i];
      for (size_t k = 0; k < range.entries.size(); ++k) {
        state.Follow(*range.entries[k], range.outcomes[k].verdict);
      }
    }
    if (copy) std::swap(state, *copy);  // what was there is freed without the lock
    if (head) state.MakeHead();         // readers prove statuses under it
    view = std::make_shared<const ReadView>(std::move(next));
  });
  pending_.erase(pending_.begin(), pending_.begin() + static_cast<ptrdiff_t>(ranges));
  view_is_new_ = true;
  return absl::OkStatus();
}

absl::Status ApplyLoop::StopSigningNow(const std::string& why) {
  if (!parts_.signer->stopped().ok()) return absl::OkStatus();
  const absl::Status status = parts_.signer->StopForEver(why);
  callbacks_.signing_stopped(status.ok() ? parts_.signer->stopped() : status);
  return status;
}

}  // namespace symbolon::node
