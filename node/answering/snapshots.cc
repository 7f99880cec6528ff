#include "node/answering/snapshots.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/status_macros.h"

namespace symbolon::node {
namespace {

// Anybody may ask on the web port. So renewing the snapshot gets a twentieth of one thread.
constexpr int kPausePerRenewal = 19;

absl::Status TooMuchForUpdate() {
  return absl::OutOfRangeError("too much has changed for an update: get the whole snapshot");
}

}  // namespace

absl::StatusOr<Bytes> Snapshots::Part(api::SnapshotPart part) {
  if (part.kind == api::SnapshotPart::Kind::kMissedChange) {
    ASSIGN_OR_RETURN(const api::MissedChange missed, recent_.FirstMissedBy(*part.scope));
    return missed.Encode();
  }
  const std::lock_guard lock(mutex_);
  if (part.kind == api::SnapshotPart::Kind::kUpdate) {
    ASSIGN_OR_RETURN(const ledger::SnapshotUpdate update, UpdateSince(part.number));
    return ledger::EncodeUpdate(network_, update);
  }
  ASSIGN_OR_RETURN(const ledger::StatusSnapshot* snapshot, Current());
  return ledger::EncodeSegment(snapshot->Segment(part.number));
}

absl::StatusOr<Bytes> Snapshots::Whole() {
  const std::lock_guard lock(mutex_);
  ASSIGN_OR_RETURN(const ledger::StatusSnapshot* snapshot, Current());
  return snapshot->Encode(network_);
}

absl::Status Snapshots::Scan(uint64_t after, uint64_t last) {
  for (uint64_t index = after + 1; index <= last; ++index) {
    ASSIGN_OR_RETURN(const Bytes bytes, store_->Header(index));
    ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(bytes));
    ASSIGN_OR_RETURN(const ledger::Verdict verdict, store_->VerdictOf(index));
    if (ledger::ChangesStatuses(header, verdict)) changing_.insert(index);
  }
  return absl::OkStatus();
}

// From the entries alone, so that it does not race with the thread that applies.
absl::StatusOr<ledger::SnapshotUpdate> Snapshots::UpdateSince(uint64_t since) {
  const ReadViewPtr view = state_->view();
  const uint64_t size = view->head_size();
  if (!view->head || since > size) {
    return absl::UnavailableError("this node is behind the snapshot: ask again, or ask another node");
  }
  const uint64_t oldest = size - std::min(size, kMaxUpdateEntries);
  if (since < oldest) return TooMuchForUpdate();
  changing_.erase(changing_.begin(), changing_.upper_bound(oldest));
  scanned_after_ = std::max(scanned_after_, oldest);
  if (scanned_to_ <= scanned_after_) scanned_after_ = scanned_to_ = since;
  RETURN_IF_ERROR(Scan(since, scanned_after_));
  scanned_after_ = std::min(scanned_after_, since);
  RETURN_IF_ERROR(Scan(scanned_to_, size));
  scanned_to_ = size;

  ledger::UpdateBuilder builder;
  for (auto index = changing_.upper_bound(since); index != changing_.end(); ++index) {
    ASSIGN_OR_RETURN(const Bytes bytes, store_->Header(*index));
    ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(bytes));
    ASSIGN_OR_RETURN(const ledger::Verdict verdict, store_->VerdictOf(*index));
    RETURN_IF_ERROR(builder.Add(header, verdict));
    if (builder.size() > kMaxUpdateChanges) return TooMuchForUpdate();
  }
  return ledger::SnapshotUpdate{view->head->signed_head, since, builder.Runs()};
}

// The state is locked for one segment at a time.
absl::StatusOr<ledger::StatusSnapshot> Snapshots::Make() {
  std::vector<ledger::SnapshotSegment> segments;
  do {
    ledger::SnapshotSegment segment;
    segment.number = segments.size();
    const Bytes packed = state_->Read([&](const ledger::State& state, const ReadViewPtr&) {
      segment.size = state.applied_index();
      segment.status_count = state.statuses().count();
      return ledger::CopySegment(state.statuses(), segment.number);
    });
    segment.runs = ledger::CompressSegment(packed);
    segments.push_back(std::move(segment));
  } while (segments.size() < ledger::SegmentCount(segments.front().status_count));
  ASSIGN_OR_RETURN(const ledger::SnapshotUpdate update, UpdateSince(segments.front().size));
  if (update.head.head.size < segments.back().size) {
    return absl::UnavailableError("this node catches up with the others: ask again, or ask another node");
  }
  return ledger::StatusSnapshot::Assemble(segments, update);
}

absl::StatusOr<const ledger::StatusSnapshot*> Snapshots::Current() {
  const MonotonicTime start = runtime_->Now();
  if (snapshot_ && start < renew_from_) return &*snapshot_;
  const auto update = snapshot_ ? UpdateSince(snapshot_->head().head.size) : TooMuchForUpdate();
  if (!update.ok() && !absl::IsOutOfRange(update.status())) return update.status();
  ASSIGN_OR_RETURN(ledger::StatusSnapshot made,
                   update.ok() && snapshot_ ? snapshot_->Updated(*update) : Make());
  const MonotonicTime end = runtime_->Now();
  renew_from_ = end + (end - start) * kPausePerRenewal;
  return &snapshot_.emplace(std::move(made));
}

}  // namespace symbolon::node
