#pragma once
// A status list states which attestations it is about, and up to which ledger entry it is current. Any node can then
// tell whether the ledger has changed one of them since (docs/specification/verdicts.md#freshness).

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "base/encoding.h"
#include "base/status_macros.h"

namespace symbolon::api {

struct ListScope {
  std::string agency{};
  uint32_t office =
      0;  // The office that has published the attestations. Another may have changed their status.
  uint64_t first = 0, end = UINT64_MAX;  // Attestation numbers; `end` is the first that does not belong.
  uint64_t entry = 0;                    // The list has all changes up to this ledger entry.
};

// A node's answer about a ListScope.
struct MissedChange {
  uint64_t ledger_size = 0;
  uint64_t entry = 0, time_ms = 0;  // The first change that the list lacks. Both are 0 if there is none.

  Bytes Encode() const { return Writer().U64(ledger_size).U64(entry).U64(time_ms).Take(); }
  static absl::StatusOr<MissedChange> Decode(ByteView bytes) {
    Reader in(bytes, "missed change");
    const MissedChange read{in.U64("size"), in.U64("entry"), in.U64("time")};
    RETURN_IF_ERROR(in.ExpectEnd());
    return read;
  }
};

}  // namespace symbolon::api
