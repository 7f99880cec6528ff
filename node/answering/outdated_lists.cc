#include "node/answering/outdated_lists.h"

#include <fmt/format.h>

#include <algorithm>

#include "api/status_list_numbers.h"
#include "base/encoding.h"
#include "base/status_macros.h"
#include "ledger/entries/status_change.h"
#include "ledger/members/offices.h"

namespace symbolon::node {

std::string OutdatedLists::FileOf(uint64_t list) const {
  return context_->PathInData(fmt::format("LISTS_OF_{}", list / api::kListNumbersPerOffice));
}

absl::Status OutdatedLists::NoteArrival(const std::string& agency, uint64_t list) const {
  Writer out;
  out.U64(applying_->view()->applied_index).U64(context_->clock.NowMs()).Vec8(agency);
  return context_->data.WriteOrKeep(FileOf(list), out.bytes());
}

// A change must be later by both index and time, because the node may have been catching up, and clocks differ.
absl::StatusOr<bool> OutdatedLists::IsOutdated(uint64_t list) {
  constexpr uint64_t kEntriesAtOnce = 20'000, kTimeToSignMs = 20'000, kMostFileBytes = 512;
  ASSIGN_OR_RETURN(const Bytes arrival, context_->data.Read(FileOf(list), kMostFileBytes));
  Reader in(arrival, "arrival of a status list");
  const uint64_t index = in.U64("index"), time_ms = in.U64("time"),
                 office = list / api::kListNumbersPerOffice;
  const ByteView agency = in.Vec8("agency");
  RETURN_IF_ERROR(in.ExpectEnd());
  uint64_t& read = read_up_to_[office];
  read = std::max(read, index);
  for (const uint64_t end = std::min(applying_->view()->applied_index, read + kEntriesAtOnce); read < end;
       ++read) {
    ASSIGN_OR_RETURN(const Bytes bytes, applying_->ledger()->Header(read + 1));
    ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(bytes));
    if (header.kind != ledger::Kind::kStatus || header.time_ms <= time_ms) continue;
    ASSIGN_OR_RETURN(const ledger::Verdict verdict, applying_->ledger()->VerdictOf(read + 1));
    if (verdict != ledger::Verdict::kAccepted) continue;
    ASSIGN_OR_RETURN(const auto change, ledger::DecodeSignedStatusTransaction(header.payload));
    if (change.transaction.issuer != agency || ledger::OfficeOfKey(change.transaction.key_id) != office)
      continue;
    // The age of a change that is dated ahead is unknown, so its office gets no time to sign.
    const uint64_t now_ms = context_->clock.NowMs();
    return header.time_ms + kTimeToSignMs < now_ms || header.time_ms > now_ms + NetworkClock::kAgreeMs;
  }
  return false;
}

}  // namespace symbolon::node
