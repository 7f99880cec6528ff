#include "node/answering/recent_changes.h"

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "ledger/entries/status_change.h"
#include "ledger/members/offices.h"

namespace symbolon::node {
namespace {

constexpr size_t kEntriesReadInOneCall = 50'000, kMostRecentChanges = 500'000;

absl::StatusOr<uint32_t> OfficeOfBatch(const storage::LedgerStore& store, uint64_t entry) {
  ASSIGN_OR_RETURN(const Bytes bytes, store.Header(entry));
  ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(bytes));
  ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(header.payload));
  return ledger::OfficeOfKey(batch.header.key_id);
}

}  // namespace

absl::StatusOr<std::optional<RecentChanges::Change>> RecentChanges::ChangeIn(uint64_t entry) const {
  ASSIGN_OR_RETURN(const Bytes bytes, store_->Header(entry));
  ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(bytes));
  if (header.kind != ledger::Kind::kStatus) return std::nullopt;
  ASSIGN_OR_RETURN(const ledger::Verdict verdict, store_->VerdictOf(entry));
  if (verdict != ledger::Verdict::kAccepted) return std::nullopt;
  ASSIGN_OR_RETURN(const auto read, ledger::DecodeSignedStatusTransaction(header.payload));
  const auto& changes = read.transaction.changes;
  return Change{entry, header.time_ms, changes.front().attestation_number, changes.back().attestation_number,
                read.transaction.issuer};
}

// The batch's key counts, and not the transaction's, because an office signs for those that were merged into it.
absl::StatusOr<bool> RecentChanges::Concerns(const Change& change, const api::ListScope& list) const {
  if (change.highest < list.first || change.lowest >= list.end || change.agency != list.agency) return false;
  ASSIGN_OR_RETURN(const Bytes bytes, store_->Header(change.entry));
  ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(bytes));
  ASSIGN_OR_RETURN(const auto read, ledger::DecodeSignedStatusTransaction(header.payload));
  uint64_t next = list.first;
  for (const ledger::StatusChange& one : read.transaction.changes) {
    if (one.attestation_number < next || one.attestation_number >= list.end) continue;
    ASSIGN_OR_RETURN(const auto batch, store_->BatchOf(one.attestation_number));
    if (!batch) return absl::DataLossError("an accepted status change names no batch");
    ASSIGN_OR_RETURN(const uint32_t office, OfficeOfBatch(*store_, batch->entry_index));
    if (office == list.office) return true;
    next = batch->first_number + batch->count;
  }
  return false;
}

absl::Status RecentChanges::ReadEntriesAfter(uint64_t entry) {
  const uint64_t size = store_->applied_index();
  if (read_to_ == 0 || read_to_ + kEntriesReadInOneCall < std::min(entry, size)) {
    changes_.clear();
    read_after_ = read_to_ = size;
  }
  size_t left = kEntriesReadInOneCall;
  for (; read_to_ < size && left > 0; ++read_to_, --left) {
    ASSIGN_OR_RETURN(std::optional<Change> change, ChangeIn(read_to_ + 1));
    if (change) changes_.push_back(*std::move(change));
  }
  for (; changes_.size() > kMostRecentChanges; changes_.pop_front()) read_after_ = changes_.front().entry;
  for (; read_after_ > entry && left > 0; --read_after_, --left) {
    if (changes_.size() == kMostRecentChanges)
      return absl::OutOfRangeError("too much has changed since this list");
    ASSIGN_OR_RETURN(std::optional<Change> change, ChangeIn(read_after_));
    if (change) changes_.push_front(*std::move(change));
  }
  return left > 0 ? absl::OkStatus() : absl::ResourceExhaustedError("this node is still reading: ask again");
}

absl::StatusOr<api::MissedChange> RecentChanges::FirstMissedBy(const api::ListScope& list) {
  const std::lock_guard lock(mutex_);
  RETURN_IF_ERROR(ReadEntriesAfter(list.entry));
  for (auto change = std::ranges::upper_bound(changes_, list.entry, {}, &Change::entry);
       change != changes_.end(); ++change) {
    ASSIGN_OR_RETURN(const bool is_missed, Concerns(*change, list));
    if (is_missed) return api::MissedChange{read_to_, change->entry, change->time_ms};
  }
  return api::MissedChange{read_to_};
}

}  // namespace symbolon::node
