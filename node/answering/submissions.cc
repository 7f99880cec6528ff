#include "node/answering/submissions.h"

#include <absl/strings/cord.h>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace symbolon::node {
namespace {

// An honest leader's refusal is overtaken now and then, when the transaction before this one arrives a moment later. After so many
// refusals the client should try another node.
constexpr int kMostDisputes = 3;

constexpr const char* kFalseAnswerMark = "symbolon/false-answer";

absl::Status FalseAnswer(const std::string& message) {
  absl::Status status = absl::UnavailableError(message);
  status.SetPayload(kFalseAnswerMark, absl::Cord());
  return status;
}

absl::Status Stopping() {
  return absl::UnavailableError(
      "the node is stopping; whether the transaction is in the log is unknown: send it again");
}

// An earlier copy may still become final, where this one was sent to several leaders.
absl::Status Dropped() {
  return FalseAnswer("unknown: the leader changed before the transaction was committed; send it again");
}

absl::Status Misled(uint64_t index) {
  return FalseAnswer(
      fmt::format("unknown: the leader said that the transaction is in entry {}, which holds something else; "
                  "send it again",
                  index));
}

// So it may lie, or it knows of entries that are not committed yet.
absl::Status Disputed(const absl::Status& refusal) {
  return FalseAnswer(fmt::format("the leader refuses what this node finds good ({}); send it again",
                                 std::string(refusal.message())));
}

// Nobody knows whether it happened, or it did not happen for a reason that passes.
bool MayTryAgain(const absl::Status& status) {
  return absl::IsUnavailable(status) || absl::IsDeadlineExceeded(status) || absl::IsCancelled(status);
}

}  // namespace

bool IsFalseAnswer(const absl::Status& status) {
  return status.GetPayload(kFalseAnswerMark).has_value();
}

Submissions::Submissions(consensus::NodeId self, Runtime* runtime, std::chrono::milliseconds timeout,
                         Callbacks callbacks)
    : self_(self), runtime_(runtime), timeout_(timeout), callbacks_(std::move(callbacks)) {}

void Submissions::Submit(const Digest& signed_digest, std::shared_ptr<const api::Transaction> transaction,
                         api::Done<api::Submitted> done) {
  auto submission = std::make_shared<Submission>();
  submission->signed_digest = signed_digest;
  submission->transaction = std::move(transaction);
  submission->done = std::move(done);
  Add(submission);
  Route(submission);
}

void Submissions::AwaitExisting(const Digest& signed_digest, consensus::LogPosition position,
                                api::Done<api::Submitted> done) {
  auto submission = std::make_shared<Submission>();
  submission->signed_digest = signed_digest;
  submission->done = std::move(done);
  Add(submission);
  AwaitApply(submission, {position, true});
}

void Submissions::Add(const Pointer& submission) {
  submission->deadline = runtime_->Now() + timeout_;
  {
    std::lock_guard lock(mutex_);
    if (!stopped_) {
      all_.emplace(submission->deadline, submission);
      return;
    }
    submission->phase = Phase::kEnded;
  }
  submission->done(Stopping());
}

void Submissions::Route(const Pointer& submission) {
  const auto leader = callbacks_.leader();
  std::shared_ptr<const api::Transaction> transaction;
  {
    std::lock_guard lock(mutex_);
    if (submission->phase == Phase::kEnded) return;
    if (!leader) {
      submission->phase = Phase::kParked;
      parked_.push_back(submission);
      return;
    }
    submission->phase = Phase::kPlacing;
    transaction = submission->transaction;
  }
  auto placed = [this, submission, transaction,
                 forwarded = *leader != self_](const absl::StatusOr<Placement>& placement) {
    const bool refused =
        !placement.ok() && !MayTryAgain(placement.status()) && !absl::IsResourceExhausted(placement.status());
    if (!forwarded || !refused) return OnPlaced(submission, placement);
    callbacks_.judge(transaction, [this, submission, refusal = placement.status()](const absl::Status& own) {
      if (own.ok() && ++submission->disputes == kMostDisputes) return End(submission, Disputed(refusal));
      OnPlaced(submission, own.ok() ? Disputed(refusal) : own);
    });
  };
  if (*leader == self_) {
    callbacks_.propose_here(*transaction, std::move(placed));
  } else {
    callbacks_.forward(*leader, *transaction, std::move(placed));
    if (CountReturn()) callbacks_.flush(*leader);
  }
}

// The leader can check one group while the next one arrives, and a client that stays away holds only a few others back.
bool Submissions::CountReturn() {
  constexpr size_t kGroup = 4;
  const std::lock_guard lock(mutex_);
  if (returning_ > 0) --returning_;
  return returning_ % kGroup == 0;
}

void Submissions::OnPlaced(const Pointer& submission, const absl::StatusOr<Placement>& placement) {
  if (placement.ok()) return AwaitApply(submission, *placement);
  if (!MayTryAgain(placement.status())) {
    End(submission, placement.status());
    return;
  }
  // Not at once: whoever refused has to learn of the new leader first. Sending again is safe: the sequence
  // number tells the leader if it came through the first time.
  std::lock_guard lock(mutex_);
  if (submission->phase == Phase::kEnded) return;
  submission->phase = Phase::kParked;
  submission->refusal = std::string(placement.status().message());
  parked_.push_back(submission);
}

void Submissions::AwaitApply(const Pointer& submission, const Placement& placement) {
  const uint64_t index = placement.position.index.value();
  if (index == 0) return End(submission, Misled(index));
  {
    std::lock_guard lock(mutex_);
    if (submission->phase == Phase::kEnded) return;
    submission->phase = Phase::kInLog;
    submission->placement = placement;
    in_log_[index].push_back(submission);
  }
  // Shown perhaps before it was in the list: on a follower the leader's answer may come after the entry.
  ResolveAt(index, submission);
}

void Submissions::ResolveAt(uint64_t index, const Pointer& submission) {
  const auto applied = callbacks_.find_applied(index);
  if (!applied.ok()) {
    End(submission, applied.status());
  } else if (applied->has_value()) {
    Resolve(submission, **applied);
  }
}

void Submissions::Resolve(const Pointer& submission, const AppliedEntry& entry) {
  const Placement& placement = submission->placement;
  if (entry.signed_digest != submission->signed_digest) {
    End(submission, entry.term != placement.position.term.value() ? Dropped() : Misled(entry.index));
    return;
  }
  if (entry.verdict != ledger::Verdict::kAccepted) return JudgeRejected(submission, entry.verdict);
  auto receipt = callbacks_.receipt(entry.index);
  if (!receipt.ok()) {
    End(submission, receipt.status());
    return;
  }
  End(submission, api::Submitted{.receipt = *std::move(receipt),
                                 .existing = placement.existing,
                                 .first_attestation = entry.first_attestation,
                                 .attestation_count = entry.attestation_count,
                                 .entry_index = entry.index});
}

// A leader can have a good transaction rejected: it spoils the signature, or gives the entry another date.
void Submissions::JudgeRejected(const Pointer& submission, ledger::Verdict verdict) {
  std::shared_ptr<const api::Transaction> transaction;
  {
    std::lock_guard lock(mutex_);
    transaction.swap(submission->transaction);
  }
  if (transaction == nullptr) return;
  callbacks_.judge(transaction, [this, submission, verdict](const absl::Status& own) {
    End(submission, own.ok() ? Disputed(RejectedError(verdict)) : own);
  });
}

void Submissions::OnPublished(uint64_t index) {
  std::vector<std::pair<uint64_t, Pointer>> shown;
  {
    std::lock_guard lock(mutex_);
    const auto end = in_log_.upper_bound(index);
    for (auto it = in_log_.begin(); it != end; ++it) {
      for (const Pointer& submission : it->second) shown.emplace_back(it->first, submission);
    }
    if (!shown.empty()) returning_ = shown.size();
  }
  for (const auto& [at, submission] : shown) ResolveAt(at, submission);
}

void Submissions::OnProposal(const consensus::ProposalOutcome& outcome) {
  if (outcome.outcome == consensus::Outcome::kCommitted) return;  // answered when it is applied
  std::vector<Pointer> waiting;
  {
    std::lock_guard lock(mutex_);
    const auto found = in_log_.find(outcome.position.index.value());
    if (found == in_log_.end()) return;
    for (const Pointer& submission : found->second) {
      if (submission->placement.position == outcome.position) waiting.push_back(submission);
    }
  }
  const absl::Status why =
      outcome.outcome == consensus::Outcome::kDropped
          ? Dropped()
          : absl::UnavailableError(
                "unknown: the transaction is in the log but was not committed in time; send it again");
  for (const Pointer& submission : waiting) End(submission, why);
}

void Submissions::EndLate(MonotonicTime now) {
  std::vector<Pointer> late;
  {
    std::lock_guard lock(mutex_);
    const auto end = all_.upper_bound(now);
    for (auto it = all_.begin(); it != end; ++it) late.push_back(it->second);
  }
  for (const Pointer& submission : late) {
    std::string where;
    {
      std::lock_guard lock(mutex_);
      where =
          submission->phase == Phase::kParked
              ? fmt::format(
                    "no leader took the transaction in time ({}), and whether it is in the log is unknown",
                    submission->refusal)
              : "unknown: no answer in time";
    }
    End(submission, absl::UnavailableError(where + "; send it again"));
  }
}

bool Submissions::HasParked() {
  const std::lock_guard lock(mutex_);
  return !parked_.empty();
}

void Submissions::RouteParked() {
  if (!callbacks_.leader()) return;
  std::vector<Pointer> parked;
  {
    std::lock_guard lock(mutex_);
    parked.swap(parked_);
  }
  for (const Pointer& submission : parked) Route(submission);
}

void Submissions::Remove(const Pointer& submission) {
  const auto [begin, end] = all_.equal_range(submission->deadline);
  const auto found = std::find_if(begin, end, [&](const auto& item) { return item.second == submission; });
  if (found != end) all_.erase(found);
  if (submission->phase == Phase::kParked) std::erase(parked_, submission);
  if (submission->phase != Phase::kInLog) return;
  const auto at = in_log_.find(submission->placement.position.index.value());
  if (at == in_log_.end()) return;
  std::erase(at->second, submission);
  if (at->second.empty()) in_log_.erase(at);
}

void Submissions::End(const Pointer& submission, absl::StatusOr<api::Submitted> result) {
  {
    std::lock_guard lock(mutex_);
    if (submission->phase == Phase::kEnded) return;
    Remove(submission);
    submission->phase = Phase::kEnded;
  }
  submission->done(std::move(result));
}

bool Submissions::IsIdle() {
  std::lock_guard lock(mutex_);
  return all_.empty();
}

void Submissions::Stop() {
  std::vector<Pointer> all;
  {
    std::lock_guard lock(mutex_);
    stopped_ = true;
    for (const auto& [deadline, submission] : all_) all.push_back(submission);
  }
  for (const Pointer& submission : all) End(submission, Stopping());
}

}  // namespace symbolon::node
