#pragma once
// Run-length encodes the statuses of consecutively numbered attestations, that is, published records
// (docs/specification/formats.md section 8.1). A run takes about log2(mean distance between runs) + 2 bits.

#include <absl/status/statusor.h>

#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/encoding.h"
#include "ledger/entries/status_change.h"

namespace symbolon::ledger {

inline constexpr size_t kMaxStatusRuns = size_t{1} << 20;

struct StatusRun {
  uint64_t first = 0;
  uint64_t count = 0;  // at least 1
  Status status = Status::kValid;

  uint64_t end() const { return first + count; }
  bool operator==(const StatusRun&) const = default;
};

// The runs are ascending and disjoint.
using StatusRuns = std::vector<StatusRun>;

// Appends `run`, or extends the last run if the two are adjacent and have the same status.
void AppendRun(StatusRuns& runs, const StatusRun& run);

// There must be at most kMaxStatusRuns runs, with numbers below 2^40.
void WriteRuns(const StatusRuns& runs, Writer& out);
// Records an error in `in` unless the runs are disjoint, number at most kMaxStatusRuns, and lie below `end`. `end` must
// be at most 2^40.
StatusRuns ReadRuns(Reader& in, uint64_t end);

// Returns the runs of all statuses other than valid. `packed` has two bits for each status, as in StatusRegister.
StatusRuns RunsIn(ByteView packed);
// `packed` must have room for the run.
void SetRun(Bytes& packed, const StatusRun& run);

}  // namespace symbolon::ledger
