#include "client/past/repeated_date.h"

#include <set>
#include <string>

#include "base/status_macros.h"
#include "ledger/proofs/trust.h"

namespace symbolon {
namespace {

// A clock is assumed to have been fast for at most so many entries, and so long. Earlier gaps are ordinary pauses.
constexpr uint64_t kEntriesOfFastClock = 100;
constexpr uint64_t kFastClockLastsMs = 3'600'000;

// The batches and tags of one table often share a millisecond, so they alone show nothing.
absl::StatusOr<bool> ShowsStoppedTime(const EntryArchive& archive, uint64_t first, uint64_t end) {
  if (end - first < 2) return false;
  if (end - first > kEntriesOfFastClock) return true;
  std::set<std::string> issuers;
  for (uint64_t index = first; index < end; ++index) {
    ASSIGN_OR_RETURN(const ArchivedEntry entry, archive.Read(index));
    if (entry.header.kind == ledger::Kind::kTags) continue;
    const ledger::DecodedPayload payload = ledger::DecodePayload(entry.header, {});
    if (payload.batch() == nullptr) return true;
    issuers.insert(payload.batch()->header.issuer);
  }
  return issuers.size() > 1;
}

// `first` is the first entry with the repeated date.
absl::StatusOr<std::optional<uint64_t>> EarliestGapBefore(const EntryArchive& archive, uint64_t first,
                                                          uint64_t date_ms) {
  std::optional<uint64_t> gap_ms;
  uint64_t later_ms = date_ms;
  for (uint64_t index = first - 1; index > 0 && first - index <= kEntriesOfFastClock; --index) {
    ASSIGN_OR_RETURN(const ArchivedEntry entry, archive.Read(index));
    if (later_ms - entry.header.time_ms > ledger::kClocksDifferMs) gap_ms = entry.header.time_ms;
    later_ms = entry.header.time_ms;
    if (date_ms - later_ms > kFastClockLastsMs) break;
  }
  return gap_ms;
}

}  // namespace

absl::StatusOr<std::optional<uint64_t>> GapBeforeRepeatedDate(const EntryArchive& archive, uint64_t date_ms) {
  ASSIGN_OR_RETURN(const uint64_t start, archive.FirstEntryFrom(date_ms));
  for (uint64_t first = start; first <= archive.size() && first - start < kEntriesOfFastClock;) {
    ASSIGN_OR_RETURN(const ArchivedEntry entry, archive.Read(first));
    const uint64_t repeated_ms = entry.header.time_ms;
    if (repeated_ms - date_ms > kFastClockLastsMs) break;
    ASSIGN_OR_RETURN(const uint64_t end, archive.FirstEntryFrom(repeated_ms + 1));
    ASSIGN_OR_RETURN(const bool has_stopped, ShowsStoppedTime(archive, first, end));
    if (has_stopped) {
      ASSIGN_OR_RETURN(const std::optional<uint64_t> gap_ms, EarliestGapBefore(archive, first, repeated_ms));
      if (gap_ms && *gap_ms < date_ms) return gap_ms;
    }
    first = end;
  }
  return std::nullopt;
}

// One leader's entries share a millisecond by chance, but an election takes longer than that.
absl::StatusOr<std::optional<uint64_t>> EndOfStoppedTime(const EntryArchive& archive, uint64_t index,
                                                         uint64_t head_time_ms) {
  ASSIGN_OR_RETURN(const ArchivedEntry entry, archive.Read(index));
  const uint64_t date_ms = entry.header.time_ms;
  ASSIGN_OR_RETURN(const uint64_t start, archive.FirstEntryFrom(date_ms));
  ASSIGN_OR_RETURN(const ArchivedEntry first, archive.Read(start));
  if (first.header.term == entry.header.term) return std::nullopt;
  uint64_t until_ms = head_time_ms;
  ASSIGN_OR_RETURN(const uint64_t end, archive.FirstEntryFrom(date_ms + 1));
  if (end <= archive.size()) {
    ASSIGN_OR_RETURN(const ArchivedEntry next, archive.Read(end));
    until_ms = next.header.time_ms;
  }
  return until_ms > date_ms + ledger::kClocksDifferMs ? std::optional(until_ms) : std::nullopt;
}

}  // namespace symbolon
