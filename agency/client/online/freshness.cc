#include "client/online/freshness.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "base/error_reason.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "client/offline/sync.h"
#include "client/offline/sync_lists.h"
#include "ledger/entries/status_change.h"

namespace symbolon {
namespace {

using identity::PresentationResult;

constexpr int kNewerNodeTimeoutMs = 10'000;

std::optional<ledger::StatusTransaction> SignedChangesIn(const api::LedgerEntry& entry,
                                                         const ledger::Registry& registry) {
  const auto header = ledger::DecodeEntryHeader(entry.header);
  if (!header.ok() || header->kind != ledger::Kind::kStatus || entry.verdict != 0) return std::nullopt;
  auto read = ledger::DecodeSignedStatusTransaction(header->payload);
  const ledger::Agency* const issuer = read.ok() ? registry.FindAgency(read->transaction.issuer) : nullptr;
  const ledger::BatchKey* const key =
      issuer != nullptr ? issuer->FindBatchKey(read->transaction.key_id) : nullptr;
  if (key == nullptr || !VerifySignature(key->key, read->signed_bytes, read->signature)) return std::nullopt;
  return std::move(read->transaction);
}

}  // namespace

FreshnessRule::FreshnessRule(ClientProfile profile, const std::string& bundle)
    : profile_(std::move(profile)),
      bundle_(bundle.empty() ? offline::PostOf(profile_.file).bundle : bundle),
      watch_(HeadWatch::Of(profile_)) {}

// An earlier run may have seen a newer head than any node shows now. It counts unless no node answers at all.
NewestKnownHead FreshnessRule::NewestHead(const ledger::Trust& trust) const {
  NewestKnownHead newest = watch_->Look();
  if (newest.is_cut_off && watch_->NodesAhead(0, /*asks_all=*/false).empty())
    return {.is_cut_off = true, .age_ms = newest.age_ms};
  if (const auto& date = trust.date(); date && date->head.head.size > newest.size) {
    newest.size = date->head.head.size;
    newest.time_ms = std::max(date->time_ms, newest.time_ms);
  }
  return newest;
}

bool FreshnessRule::HasSnapshotOf(const NewestKnownHead& newest) const {
  return statuses_ && statuses_->snapshot() && statuses_->snapshot()->head.size >= newest.size;
}

void FreshnessRule::ReadSnapshot() {
  auto trust = ReadNewestTrustFile(bundle_);
  const auto own = LoadTrust(profile_);
  if (!trust.ok() || !own.ok() || trust->network() != own->network()) return;
  trust_ = std::make_shared<const ledger::Trust>(*std::move(trust));
  statuses_.emplace(bundle_, *trust_, NoNote);
}

// The node that has shown the newest head may withhold the snapshot, so all others get their turn.
void FreshnessRule::RenewSnapshot(const NewestKnownHead& newest, uint64_t after_ms) {
  constexpr std::chrono::seconds kBetweenFailedAttempts{10};
  if (HasSnapshotOf(newest) || std::chrono::steady_clock::now() < next_attempt_) return;
  ReadSnapshot();
  std::set<std::string> tried;
  for (const bool asks_all : {false, true}) {
    if (HasSnapshotOf(newest)) return;
    for (const std::string& name : watch_->NodesAhead(after_ms, asks_all)) {
      if (HasSnapshotOf(newest) || !tried.insert(name).second) continue;
      const auto node = ConnectTo(profile_, name, kNewerNodeTimeoutMs);
      if (node.ok() && offline::SyncFrom(offline::SourceAt(**node), {bundle_, profile_.file}, {}).ok())
        ReadSnapshot();
    }
  }
  if (!HasSnapshotOf(newest)) next_attempt_ = std::chrono::steady_clock::now() + kBetweenFailedAttempts;
}

// They are read whatever is checked, because asking only after a hit would tell the node whose paper is here.
void FreshnessRule::ReadRevocations(const ledger::TrustDate& after) {
  constexpr size_t kMostBytesAtOnce = 1 << 20;
  if (!statuses_ || !statuses_->snapshot()) return;
  const uint64_t size = after.head.head.size, last = statuses_->snapshot()->head.size;
  std::erase_if(read_up_to_, [&](const auto& read) { return read.second <= size; });
  if (read_up_to_.empty()) has_successor_.clear();
  // The issuers have signed what is taken. But one node could leave it out, so two are read.
  std::vector<std::string> nodes = watch_->NodesAhead(after.time_ms, /*asks_all=*/false);
  nodes.resize(std::min<size_t>(nodes.size(), 2));
  for (const std::string& name : nodes) {
    uint64_t& read = read_up_to_.try_emplace(name, size).first->second;
    if (read >= last) continue;
    size_t bytes = 0;
    const auto take = [&](const api::LedgerEntry& entry) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_) {
      const ledger::StatusTransaction all =
          SignedChangesIn(entry, trust_->registry()).value_or(ledger::StatusTransaction());
      for (const ledger::StatusChange& change : all.changes) {
        if (change.status == ledger::Status::kRevoked)
          has_successor_[{all.issuer, change.attestation_number}] = change.successor.has_value();
      }
      bytes += entry.header.size() + entry.body.size();
      return ++read < last && bytes < kMostBytesAtOnce ? absl::OkStatus() : absl::CancelledError("enough");
    };
    const auto node = ConnectTo(profile_, name, kNewerNodeTimeoutMs);
    if (node.ok()) (*node)->ReadEntries(read + 1, last, take).IgnoreError();
  }
}

NewerStatus FreshnessRule::StatusInSnapshot(uint64_t number, size_t signatures) {
  if (!statuses_) return {};
  return {statuses_->Read(number, *trust_, signatures), trust_};
}

NewerStatus FreshnessRule::FetchStatus(uint64_t number, uint64_t after_ms, const NewestKnownHead& newest,
                                       size_t signatures) {
  const std::lock_guard lock(mutex_);
  RenewSnapshot(newest, after_ms);
  return StatusInSnapshot(number, signatures);
}

absl::StatusOr<NewerStatus> FreshnessRule::SyncStatus(api::Client& node, uint64_t number, size_t signatures) {
  const std::lock_guard lock(mutex_);
  if (std::chrono::steady_clock::now() >= next_sync_) {
    const auto synced = offline::SyncFrom(offline::SourceAt(node), {bundle_, profile_.file}, {});
    if (synced.ok()) ReadSnapshot();
    has_synced_ = synced.ok() && HasSnapshotOf({synced->size});
    next_sync_ = std::chrono::steady_clock::now() + std::chrono::seconds(has_synced_ ? 2 : 10);
  }
  if (!has_synced_) return absl::UnavailableError("no current snapshot could be stored");
  return StatusInSnapshot(number, signatures);
}

documents::ListStanding FreshnessRule::StandingOf(const api::ListScope& list, api::Client& node,
                                                  const ledger::Trust& trust, bool linearizable) {
  using enum documents::ListStanding::Kind;
  const NewestKnownHead newest = NewestHead(trust);
  if (linearizable && !node.GetStatus({0}, {api::Freshness::Mode::kLinearizable}, nullptr).ok())
    return {kNoAnswer};
  const auto missed = offline::AskForMissedChange(node, list);
  if (!missed.ok()) return {kNoAnswer};
  if (missed->entry != 0) return {kOutdated, missed->time_ms};
  if (linearizable) return {kCurrent, NowMs()};
  if (std::max(missed->ledger_size, list.entry) >= newest.size) return {kCurrent, NowMs() - newest.age_ms};
  const std::optional<ledger::TrustDate> shown = watch_->ShownBy(node.NodeName());
  if (!shown) return {kCurrent, 0};
  // This machine's clock may be wrong, so only the distance between the two heads counts.
  const uint64_t lag_ms = newest.time_ms - std::min(newest.time_ms, shown->time_ms);
  return {kCurrent, NowMs() - newest.age_ms - lag_ms};
}

absl::Status FreshnessRule::ApplyToMatches(std::vector<std::vector<PresentationResult>>& matches,
                                           const std::string& finder, uint64_t size,
                                           const ledger::Trust& trust, identity::VerifyOptions limits) {
  const std::optional<ledger::TrustDate> shown = watch_->ShownBy(finder);
  const NewestKnownHead newest = NewestHead(trust);
  const bool is_behind = shown && size < newest.size &&
                         (!watch_->StallOf(finder).ok() ||
                          (size <= shown->head.head.size && shown->time_ms + kMaxLagMs < newest.time_ms));
  const std::lock_guard lock(mutex_);
  if (is_behind) {
    RenewSnapshot(newest, shown->time_ms);
    ReadRevocations(*shown);
  }
  const auto may_lack_records = [&]() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_) {
    return !shown || !HasSnapshotOf(newest) ||
           statuses_->snapshot()->statuses.head().head.status_count > shown->head.head.status_count;
  };
  for (std::vector<PresentationResult>& of_tag : matches) {
    for (PresentationResult& record : of_tag) {
      if (!MayChange(record)) continue;
      limits.now_ms = NowMs();
      if (!is_behind && !WantsNewer(record.facts->head, newest, limits.now_ms)) {
        const VerdictPart age = JudgeAge(AgeOf(record.facts->head, newest, limits.now_ms), limits, record);
        record = *Join({record, {age}});
        continue;
      }
      RenewSnapshot(newest, record.facts->head.time_ms);
      const uint64_t number = *record.facts->attestation_number;
      LaggingMatch known{StatusInSnapshot(number, limits.signatures), newest, std::nullopt,
                         may_lack_records()};
      if (const auto read = has_successor_.find({record.facts->issuer, number}); read != has_successor_.end())
        known.has_successor = read->second;
      limits.now_ms = NowMs();
      record = *Join(JudgeLaggingMatch(record, known, limits));
    }
  }
  if (!is_behind || !may_lack_records()) return absl::OkStatus();
  return WithReason(
      absl::UnavailableError(fmt::format("your node {} has stalled, and finds no record from after {}",
                                         finder, TimeText(shown->time_ms))),
      kNodeStalled);
}

}  // namespace symbolon
