#include "client/audit/replay.h"

#include "base/status_macros.h"

namespace symbolon {
namespace {

using Clock = std::chrono::steady_clock;

constexpr size_t kMostSignatures = 256;  // of one entry: a decision has one byte for their number
// Saving takes a fiftieth of the time, however large the ledger is.
constexpr int kWorkForEachSave = 50;

Bytes TrustedHeadOf(const ReplayPlan& plan, const Digest& network) {
  return plan.trusted ? ledger::EncodeHead(network, *plan.trusted) : Bytes();
}

}  // namespace

absl::StatusOr<std::unique_ptr<Replay>> Replay::Start(const Observer& observer, const ledger::Trust& trust,
                                                      ReplayPlan plan, std::optional<SavedAudit> saved) {
  ASSIGN_OR_RETURN(const ledger::SignedHead end, ledger::DecodeSignedHead(plan.head, trust.network()));
  std::vector<ledger::Waypoint> waypoints = {{end.head, "the newest head"}};
  if (!plan.since.empty()) {
    ASSIGN_OR_RETURN(const ledger::SignedHead since, ledger::DecodeSignedHead(plan.since, trust.network()));
    waypoints.push_back({since.head, plan.since_name});
  }
  if (plan.trusted) waypoints.push_back({*plan.trusted, "the head in the trust bundle"});
  if (saved) {
    if (saved->head != plan.head || saved->since != plan.since ||
        saved->chronicle.is_null() != (plan.chronicle == nullptr)) {
      return absl::InvalidArgumentError(plan.progress_file +
                                        ": is of another audit: name another file, or remove this one");
    }
    auto auditor = ledger::Auditor::Resume(trust.genesis(), waypoints, saved->auditor);
    if (!auditor.ok()) return Annotate(auditor.status(), plan.progress_file);
    const bool has_skipped_trusted = plan.trusted && plan.trusted->size <= auditor->report().entries &&
                                     saved->trusted != TrustedHeadOf(plan, trust.network());
    if (!has_skipped_trusted) {
      if (plan.chronicle != nullptr)
        RETURN_IF_ERROR(Annotate(plan.chronicle->Restore(saved->chronicle), plan.progress_file));
      return std::unique_ptr<Replay>(
          new Replay(observer, std::move(plan), *std::move(auditor), end.head.size));
    }
  }
  ASSIGN_OR_RETURN(ledger::Auditor auditor,
                   plan.state != nullptr ? plan.state->Begin(trust, std::move(waypoints), plan.source)
                                         : ledger::Auditor::Start(trust.genesis(), std::move(waypoints)));
  return std::unique_ptr<Replay>(new Replay(observer, std::move(plan), std::move(auditor), end.head.size));
}

Replay::Replay(Observer observer, ReplayPlan plan, ledger::Auditor auditor, uint64_t size)
    : plan_(std::move(plan)),
      auditor_(std::move(auditor)),
      begin_(auditor_.state().applied_index() + 1),
      size_(size),
      observer_(std::move(observer)),
      save_next_(Clock::now()) {}

absl::Status Replay::Add(Read read) {
  RETURN_IF_ERROR(ended_);
  while (ahead_.full()) RETURN_IF_ERROR(JudgeNext());
  ahead_.Add([read = std::move(read), registry = auditor_.state().registry_pointer()] {
    Ready ready{read(), ledger::BoundedSignatureMemo(kMostSignatures)};
    if (ready.entry.ok()) {
      ledger::VerifyAhead(ready.entry->entry.payload, *registry, ready.memo);
      ready.entry->entry.payload.body.reset();  // it was checked, and is large
      ready.entry->entry.payload.new_tags.reset();
    }
    return ready;
  });
  return absl::OkStatus();
}

absl::Status Replay::Drain() {
  while (!ahead_.empty()) RETURN_IF_ERROR(JudgeNext());
  return absl::OkStatus();
}

absl::Status Replay::JudgeNext() {
  if (ended_.ok()) ended_ = Judge(ahead_.Take());
  return ended_;
}

absl::Status Replay::Judge(Ready next) {
  RETURN_IF_ERROR(next.entry.status());
  const Entry& entry = *next.entry;
  const auto before = auditor_.state().registry_pointer();
  if (!auditor_.Add(entry.entry, entry.claim, &next.memo)) return absl::CancelledError("something was found");
  if (plan_.chronicle != nullptr) plan_.chronicle->Add(entry.entry, auditor_.verdict(), *before);
  if (plan_.state != nullptr) RETURN_IF_ERROR(plan_.state->Add(entry.entry, *before, auditor_));
  observer_.progress(auditor_.report().entries, size_);
  return plan_.progress_file.empty() && plan_.state == nullptr ? absl::OkStatus() : SaveWhenDue();
}

absl::Status Replay::SaveWhenDue() {
  const Clock::time_point begin = Clock::now();
  if (begin < save_next_) return absl::OkStatus();
  if (plan_.state != nullptr) {
    RETURN_IF_ERROR(plan_.state->SaveProgress(auditor_));
  } else {
    const Json chronicle = plan_.chronicle == nullptr ? Json() : plan_.chronicle->Save();
    const Bytes trusted = TrustedHeadOf(plan_, auditor_.state().membership().network);
    RETURN_IF_ERROR(
        SaveAudit(plan_.progress_file, {plan_.head, plan_.since, chronicle, auditor_.Save(), trusted}));
  }
  const Clock::time_point end = Clock::now();
  save_next_ = end + kWorkForEachSave * (end - begin);
  return absl::OkStatus();
}

}  // namespace symbolon
