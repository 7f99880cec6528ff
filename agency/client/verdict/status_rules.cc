#include "client/verdict/status_rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "base/status_macros.h"
#include "client/time_text.h"

namespace symbolon {
namespace {

using identity::PresentationResult;
using ledger::Verdict;

constexpr char kSnapshotPart[] = "status snapshot";

// One slow voter of a bare majority dates a suspension back, so that an earlier statement seems to lift it. But the other
// signers' times show that.
ptrdiff_t CountLaterSigners(const StatusAsOf& known, const identity::PresentationFacts& facts) {
  if (known.status != ledger::Status::kSuspended || facts.status != ledger::Status::kValid ||
      facts.head.size != 0)
    return 0;
  return std::ranges::count_if(known.head.signers,
                               [&](const ledger::Signer& one) { return one.time_ms >= facts.head.time_ms; });
}

// A statement has no size, so only its time can be compared.
bool Overrules(const StatusAsOf& known, const identity::PresentationFacts& facts) {
  using enum ledger::Status;
  if ((known.status == kRevoked) != (facts.status == kRevoked)) return known.status == kRevoked;
  if (facts.head.size != 0 && facts.head.size != known.head.size) return known.head.size > facts.head.size;
  return !facts.status || known.head.time_ms > facts.head.time_ms ||
         (known.head.time_ms == facts.head.time_ms && known.status != kValid) ||
         CountLaterSigners(known, facts) > 1;
}

bool Overrule(const StatusAsOf& known, const identity::VerifyOptions& limits, PresentationResult& record) {
  // A node may have told more of a revocation, such as its successor.
  if (record.facts->revoked_at_ms || !Overrules(known, *record.facts)) return false;
  identity::PresentationFacts facts = *std::move(record.facts);
  facts.status = known.status;
  facts.head = known.head;
  // An eVisa's detail has said why its status list is missing.
  std::string detail = IsEvisa(*facts.record_type) ? "" : std::move(record.part);
  record = JudgeFacts(std::move(facts), limits, std::move(detail));
  return true;
}

// Returns whether it has changed the verdict. Only sizes prove that the snapshot should have the number, because one slow
// voter dates a new paper back.
bool JudgeMissingNumber(const ledger::HeadFacts& snapshot, PresentationResult& record) {
  const identity::PresentationFacts& facts = *record.facts;
  if (IsEvisa(*facts.record_type)) return false;  // No voter has signed its number.
  if (facts.head.size != 0) {
    if (snapshot.size < facts.head.size) return false;
    record = {Verdict::kUnknownAttestation, kSnapshotPart, {}};
    return true;
  }
  const bool seems_older = facts.head.time_ms + ledger::kClocksDifferMs < snapshot.time_ms;
  if (!seems_older || facts.status != ledger::Status::kValid) return false;
  record.reason = PaperReason::kStatusUnknown;
  record.part = "the status snapshot lacks it, although that is dated later";
  return true;
}

absl::StatusOr<bool> ApplySnapshot(const StoredStatus::InSnapshot& snapshot,
                                   const identity::VerifyOptions& limits, PresentationResult& record) {
  const identity::PresentationFacts& facts = *record.facts;
  // A damaged segment does not matter if the paper's status is proved by a head that is no older.
  if (!snapshot.status.ok() && snapshot.is_in_segments && facts.head.size >= snapshot.head.size) return false;
  ASSIGN_OR_RETURN(const std::optional<ledger::Status> status, snapshot.status);
  if (!status) return JudgeMissingNumber(snapshot.head, record);
  // Only dishonest voters sign for a number that is void.
  if (status == ledger::Status::kVoid) {
    record = {Verdict::kAttestationVoid, kSnapshotPart, {}};
    return true;
  }
  if (snapshot.lacks_signatures) return false;
  const StatusAsOf known{*status, snapshot.head};
  if (Overrule(known, limits, record)) return true;
  if (CountLaterSigners(known, facts) == 0) return false;
  record.reason = PaperReason::kStatusUnknown;
  record.part = "the status snapshot calls it suspended, and the voters' clocks do not show which is newer";
  return true;
}

// A head of the same size has the same statuses, however much later it was signed.
uint64_t LagMs(const ledger::HeadFacts& status, const NewestKnownHead& newest) {
  return status.size >= newest.size ? 0 : newest.time_ms - std::min(newest.time_ms, status.time_ms);
}

}  // namespace

PresentationResult JudgeFacts(identity::PresentationFacts facts, const identity::VerifyOptions& limits,
                              std::string detail) {
  if (facts.status) facts.age_ms = limits.now_ms - std::min(limits.now_ms, facts.head.time_ms);
  return {identity::JudgeStatus(facts, limits), std::move(detail), std::move(facts)};
}

absl::StatusOr<bool> ApplyStoredStatus(const StoredStatus& stored, const identity::VerifyOptions& limits,
                                       PresentationResult& record) {
  if (!record.facts || !record.facts->attestation_number) return false;
  bool by_snapshot = false;
  if (stored.snapshot) {
    ASSIGN_OR_RETURN(by_snapshot, ApplySnapshot(*stored.snapshot, limits, record));
  }
  const bool by_refusal = record.facts && stored.refusal && Overrule(*stored.refusal, limits, record);
  return by_snapshot && !by_refusal;
}

bool ApplyNewerStatus(const NewerStatus& newer, const identity::VerifyOptions& limits,
                      PresentationResult& record) {
  const auto& snapshot = newer.stored.snapshot;
  if (!snapshot) return false;
  // A slow voter can date a snapshot back, but what it ends must still count.
  const bool ends =
      snapshot->status.ok() && snapshot->status->value_or(ledger::Status::kValid) != ledger::Status::kValid;
  if (!ends && snapshot->head.time_ms <= record.facts->head.time_ms) return false;
  // The members may have suspended the issuer since.
  if (const auto& date = newer.trust->date(); date && date->time_ms > record.facts->trust_time_ms)
    identity::AddIssuer(*newer.trust, *record.facts);
  return ApplyStoredStatus(newer.stored, limits, record).value_or(false);
}

bool MayChange(const PresentationResult& record) {
  return record.facts && record.facts->status && record.facts->status != ledger::Status::kRevoked;
}

// The newest known head may itself be half a minute old, so this machine's clock has a say, too.
bool WantsNewer(const ledger::HeadFacts& status, const NewestKnownHead& newest, uint64_t now_ms) {
  constexpr uint64_t kHealthyLagMs = 20'000;  // Two healthy nodes may differ by two heads.
  const auto [age_ms, lag_ms] = AgeOf(status, newest, now_ms);
  if (lag_ms > 0 && age_ms > kMaxLagMs) return true;
  return lag_ms > (now_ms > status.time_ms + kMaxLagMs ? kHealthyLagMs : kMaxLagMs);
}

StatusAge AgeOf(const ledger::HeadFacts& status, const NewestKnownHead& newest, uint64_t now_ms) {
  const uint64_t lag_ms = LagMs(status, newest);
  const bool has_only_clock = newest.is_cut_off && (newest.size == 0 || status.time_ms > newest.time_ms);
  return {has_only_clock ? now_ms - std::min(now_ms, status.time_ms) : newest.age_ms + lag_ms, lag_ms};
}

VerdictPart JudgeAge(StatusAge age, const identity::VerifyOptions& limits, PresentationResult& record) {
  // A limit below a minute asks for a recent signature, which no head can stand in for.
  if (limits.max_status_age_ms >= kMaxLagMs) {
    record.facts->age_ms = age.age_ms;
    if (record.reason == PaperReason::kTooOld) record.reason = identity::JudgeStatus(*record.facts, limits);
  }
  const bool lags = age.lag_ms > kMaxLagMs;
  if (!lags && (limits.accepts_old_status || age.age_ms <= kMaxLagMs)) return {};
  std::string how_old =
      fmt::format("its status is {} {}, and no newer one could be had",
                  AgeText(lags ? age.lag_ms : age.age_ms), lags ? "behind the ledger" : "old");
  // A record that is amber itself would hide this part.
  if (record.reason == PaperReason::kTooOld && record.part.empty()) record.part = how_old;
  return {PaperReason::kTooOld, std::move(how_old), VerdictPart::kMissing};
}

VerdictParts JudgeLaggingMatch(PresentationResult record, const LaggingMatch& known,
                               const identity::VerifyOptions& limits) {
  const identity::PresentationFacts found = *record.facts;
  ApplyNewerStatus(known.newer, limits, record);
  if (!record.facts) return {std::move(record)};
  if (record.reason != PaperReason::kRevoked) {
    const VerdictPart age = JudgeAge(AgeOf(record.facts->head, known.newest, limits.now_ms), limits, record);
    return {std::move(record), {age}};
  }
  // A correction revokes too, and the passport then lives on in a record that the lagging node lacks.
  if (known.has_successor == true) return {{PaperReason::kReplaced, record.part, std::move(record.facts)}};
  if (known.has_successor || !known.may_lack_records || found.status != ledger::Status::kValid)
    return {std::move(record)};
  return {{PaperReason::kTooOld, "it has since been revoked or corrected, and your node does not know which",
           found}};
}

}  // namespace symbolon
