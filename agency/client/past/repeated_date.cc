#include "client/past/repeated_date.h"

#include "base/status_macros.h"
#include "ledger/proofs/trust.h"

namespace symbolon {
namespace {

// A clock is assumed to have been fast for at most so many entries, and so long. Earlier gaps are ordinary pauses.
constexpr uint64_t kEntriesOfFastClock = 100;
constexpr uint64_t kFastClockLastsMs = 3'600'000;

}  // namespace

absl::StatusOr<std::optional<uint64_t>> GapBeforeRepeatedDate(const EntryArchive& archive, uint64_t date_ms) {
  ASSIGN_OR_RETURN(const uint64_t first, archive.FirstEntryFrom(date_ms));
  ASSIGN_OR_RETURN(const uint64_t end, archive.FirstEntryFrom(date_ms + 1));
  std::optional<uint64_t> gap_ms;
  if (end - first < 2) return gap_ms;
  uint64_t later_ms = date_ms;
  for (uint64_t index = first - 1; index > 0 && first - index <= kEntriesOfFastClock; --index) {
    ASSIGN_OR_RETURN(const ArchivedEntry entry, archive.Read(index));
    if (later_ms - entry.header.time_ms > ledger::kClocksDifferMs) gap_ms = entry.header.time_ms;
    later_ms = entry.header.time_ms;
    if (date_ms - later_ms > kFastClockLastsMs) break;
  }
  return gap_ms;
}

}  // namespace symbolon
