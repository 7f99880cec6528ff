#pragma once
// Where the ledger stands after an entry, as far as headers tell. The fields of the next header follow from it:
// no entry has to be applied first. A leader makes headers by it, a follower stores only those that fit, and
// every node and auditor judges them by it.

#include <cstdint>

#include "base/bytes.h"
#include "ledger/entries/entry_header.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

struct Place {
  uint64_t index = 0;  // of the last entry; 0: the genesis
  uint64_t term = 0;
  uint64_t time_ms = 0;
  uint64_t attestation_count = 0;  // numbers consumed so far
  uint8_t rules = 0;
  bool operator==(const Place&) const = default;
};

// The place after one more entry, whatever its verdict.
Place After(const Place& place, const EntryHeader& header);
// The same for bytes that are no header: only the index moves.
Place AfterMalformed(const Place& place);

// The header of the next entry, by the same rules. A clock that went back gives the time of the last entry.
// `attestation_count` is the batch's count, and 0 for other kinds.
EntryHeader NextHeader(const Place& place, uint64_t term, uint64_t now_ms, Kind kind,
                       uint32_t attestation_count, Bytes payload);

// Whether the header may follow, or the verdict that it earns.
Verdict JudgePlace(const Place& place, const EntryHeader& header);

}  // namespace symbolon::ledger
