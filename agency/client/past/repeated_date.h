#pragma once
// Recognises a wrong date without any earlier head. After a fast clock is set right, entries repeat the last date to the
// millisecond until real time has caught up. The jump ahead has left a gap shortly before the first of them.
// A clock that is slower than the last date stops the time likewise.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>

#include "client/audit/entry_archive.h"

namespace symbolon {

// If this date is a repeated one, or lies between such a gap and a repeated one, returns the date at which the gap begins. Entries
// with this date may have been made at any time since then. `date_ms` must be the date of an entry.
absl::StatusOr<std::optional<uint64_t>> GapBeforeRepeatedDate(const EntryArchive& archive, uint64_t date_ms);

// If the entry repeats a date that a leader of an earlier term has given, returns until when it may have been made: the
// next date in the ledger, or else `head_time_ms`. Returns nothing if that is within two minutes of the entry's date.
absl::StatusOr<std::optional<uint64_t>> EndOfStoppedTime(const EntryArchive& archive, uint64_t index,
                                                         uint64_t head_time_ms);

}  // namespace symbolon
