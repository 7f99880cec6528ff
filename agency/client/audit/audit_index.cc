#include "client/audit/audit_index.h"

#include <algorithm>
#include <set>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/audit/entry_json.h"
#include "client/files.h"

namespace symbolon {
namespace {

constexpr size_t kEntryRowBytes = 54, kChangeRowBytes = 33;
constexpr uint64_t kNumbersInIndexBlock = 1024;

Digest IndexedDigestOf(const ledger::Head& head) {
  return Sha256(ledger::EncodeHead({}, head));
}

}  // namespace

absl::Status AuditIndex::Open(const std::string& folder, const Json& saved) {
  *this = AuditIndex();
  started_ms_ = saved.value("started_ms", NowMs());
  issuers_ = saved.value("issuers", issuers_);
  last_changes_ = saved.value("last_changes", last_changes_);
  entry_count_ = saved.value("entries", entry_count_);
  change_count_ = saved.value("changes", change_count_);
  const auto open = [&](AuditFile& file, const char* name, uint64_t count, size_t width) -> absl::Status {
    RETURN_IF_ERROR(file.Open(folder + name, started_ms_, AuditFile::BytesOfRows(count, width),
                              AuditFile::Access::kWrite));
    return count == 0 ? absl::OkStatus() : file.ReadRow(count, width).status();
  };
  RETURN_IF_ERROR(open(entries_, "/entries.audit-cache", entry_count_, kEntryRowBytes));
  RETURN_IF_ERROR(open(changes_, "/changes.audit-cache", change_count_, kChangeRowBytes));
  last_links_ = saved.value("last_links", std::vector<uint64_t>(last_changes_.size()));
  if (saved.contains("last_links")) return absl::OkStatus();
  // An earlier release has saved this index.
  for (uint64_t position = change_count_; position > 0; --position) {
    ASSIGN_OR_RETURN(const ChangeRow row, ReadChange(position));
    RETURN_IF_ERROR(AppendIfLink(row.entry, row.change));
  }
  return absl::OkStatus();
}

absl::StatusOr<Json> AuditIndex::Sync() {
  RETURN_IF_ERROR(entries_.Sync());
  RETURN_IF_ERROR(changes_.Sync());
  return Json{{"started_ms", started_ms_}, {"issuers", issuers_},     {"last_changes", last_changes_},
              {"last_links", last_links_}, {"entries", entry_count_}, {"changes", change_count_}};
}

absl::Status AuditIndex::Add(const ledger::DecodedEntry& entry, ledger::Verdict verdict,
                             const ledger::Head& head) {
  const bool accepted = verdict == ledger::Verdict::kAccepted;
  const std::optional<ledger::SignedPart> part = SignedPartOf(entry.payload);
  const std::string issuer = accepted && part ? part->issuer : "";
  const size_t place = std::ranges::find(issuers_, issuer) - issuers_.begin();
  if (place == issuers_.size()) issuers_.push_back(issuer);
  const uint32_t count = entry.header.attestation_count;
  Writer row;
  row.U64(head.status_count - count).U32(count).U16(place).U64(entry.header.time_ms);
  RETURN_IF_ERROR(entries_.WriteRow(++entry_count_, row.Fixed(IndexedDigestOf(head)).bytes()));
  last_changes_.resize(head.status_count / kNumbersInIndexBlock + 1);
  last_links_.resize(last_changes_.size());
  if (!accepted || entry.payload.status() == nullptr) return absl::OkStatus();
  for (const ledger::StatusChange& change : entry.payload.status()->transaction.changes) {
    RETURN_IF_ERROR(
        AppendChange(size(), change, last_changes_[change.attestation_number / kNumbersInIndexBlock]));
    RETURN_IF_ERROR(AppendIfLink(size(), change));
  }
  return absl::OkStatus();
}

absl::Status AuditIndex::AppendChange(uint64_t entry, const ledger::StatusChange& change, uint64_t& last) {
  const auto& [number, status, successor] = change;
  Writer row;
  // No attestation replaces itself, so its own number stands for no successor.
  row.U64(last).U64(number).U64(entry).U8(static_cast<uint8_t>(status)).U64(successor.value_or(number));
  last = ++change_count_;
  return changes_.WriteRow(last, row.bytes());
}

absl::Status AuditIndex::AppendIfLink(uint64_t entry, const ledger::StatusChange& change) {
  if (!change.successor) return absl::OkStatus();
  return AppendChange(entry, change, last_links_.at(*change.successor / kNumbersInIndexBlock));
}

absl::StatusOr<AuditIndex::ChangeRow> AuditIndex::ReadChange(uint64_t position) const {
  ASSIGN_OR_RETURN(const Bytes bytes, changes_.ReadRow(position, kChangeRowBytes));
  Reader in(bytes, "indexed change");
  const uint64_t previous = in.U64("previous change"), number = in.U64("number"), entry = in.U64("entry");
  ledger::StatusChange change{number, static_cast<ledger::Status>(in.U8("status")), in.U64("successor")};
  if (change.successor == number) change.successor.reset();
  return ChangeRow{previous, entry, change};
}

absl::StatusOr<AuditIndex::EntryRow> AuditIndex::ReadEntry(uint64_t index) const {
  ASSIGN_OR_RETURN(const Bytes bytes, entries_.ReadRow(index, kEntryRowBytes));
  Reader in(bytes, "indexed entry");
  ledger::BatchRef batch{index, in.U64("first number"), in.U32("count"), issuers_.at(in.U16("issuer"))};
  batch.accepted = !batch.issuer.empty();
  return EntryRow{std::move(batch), in.U64("time"), in.Fixed32("head")};
}

absl::StatusOr<bool> AuditIndex::HadHead(const ledger::Head& head) const {
  ASSIGN_OR_RETURN(const EntryRow row, ReadEntry(head.size));
  return row.head == IndexedDigestOf(head);
}

absl::StatusOr<uint64_t> AuditIndex::DateOf(uint64_t index) const {
  ASSIGN_OR_RETURN(const EntryRow row, ReadEntry(index));
  return row.time_ms;
}

absl::StatusOr<std::optional<ledger::BatchRef>> AuditIndex::BatchOf(uint64_t number) const {
  for (uint64_t low = 1, high = size(); number - last_found_.first_number >= last_found_.count;) {
    if (low > high) return std::nullopt;
    ASSIGN_OR_RETURN(const EntryRow middle, ReadEntry((low + high) / 2));
    last_found_ = middle.batch;
    if (number < last_found_.first_number) {
      high = last_found_.entry_index - 1;
    } else {
      low = last_found_.entry_index + 1;
    }
  }
  return last_found_;
}

absl::Status AuditIndex::AddChangesOf(uint64_t number, std::vector<Event>& events) const {
  for (ChangeRow row{last_changes_.at(number / kNumbersInIndexBlock)}; row.previous != 0;) {
    ASSIGN_OR_RETURN(row, ReadChange(row.previous));
    if (row.change.attestation_number != number) continue;
    ASSIGN_OR_RETURN(const EntryRow entry, ReadEntry(row.entry));
    events.push_back({number, row.entry, entry.time_ms, entry.batch.issuer, WhatHappened(row.change)});
  }
  return absl::OkStatus();
}

absl::StatusOr<std::optional<uint64_t>> AuditIndex::SuccessorOf(uint64_t number) const {
  for (ChangeRow row{last_changes_.at(number / kNumbersInIndexBlock)}; row.previous != 0;) {
    ASSIGN_OR_RETURN(row, ReadChange(row.previous));
    if (row.change.attestation_number == number && row.change.successor) return row.change.successor;
  }
  return std::nullopt;
}

absl::StatusOr<std::set<uint64_t>> AuditIndex::PredecessorsOf(uint64_t number) const {
  std::set<uint64_t> predecessors;
  for (ChangeRow row{last_links_.at(number / kNumbersInIndexBlock)}; row.previous != 0;) {
    ASSIGN_OR_RETURN(row, ReadChange(row.previous));
    if (row.change.successor == number) predecessors.insert(row.change.attestation_number);
  }
  return predecessors;
}

absl::StatusOr<std::vector<Event>> AuditIndex::History(const std::vector<uint64_t>& numbers) const {
  std::vector<Event> events;
  std::set<uint64_t> attested;
  for (const uint64_t number : numbers) {
    ASSIGN_OR_RETURN(const std::optional<ledger::BatchRef> batch, BatchOf(number));
    if (!batch || !batch->accepted) continue;
    ASSIGN_OR_RETURN(const EntryRow row, ReadEntry(batch->entry_index));
    events.push_back({number, batch->entry_index, row.time_ms, batch->issuer, "attested"});
    attested.insert(number);
  }
  for (const uint64_t number : attested) RETURN_IF_ERROR(AddChangesOf(number, events));
  std::ranges::stable_sort(events, {}, &Event::entry);
  return events;
}

}  // namespace symbolon
