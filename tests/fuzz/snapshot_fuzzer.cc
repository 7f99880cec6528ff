// libFuzzer target for status snapshots, segments and updates. An input is a snapshot or a segment, and then an update.

#include <cstdlib>

#include "base/labels.h"
#include "ledger/snapshot/status_snapshot.h"

namespace {

namespace ledger = symbolon::ledger;

// Callers verify a head before they hash what it counts.
bool IsSmall(const ledger::SignedHead& head) {
  return head.head.status_count <= 3 * ledger::kNumbersPerSegment;
}

void CheckRunsComeBack(symbolon::ByteView input) {
  symbolon::Reader in(input, "runs");
  const ledger::StatusRuns runs = ledger::ReadRuns(in, ledger::kMaxSnapshotNumbers);
  symbolon::Writer out;
  ledger::WriteRuns(runs, out);
  symbolon::Reader again(out.bytes(), "runs");
  if (ledger::ReadRuns(again, ledger::kMaxSnapshotNumbers) != runs) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const symbolon::ByteView input(reinterpret_cast<const char*>(data), size);
  CheckRunsComeBack(input);
  symbolon::Digest network;
  network.fill(0x11);  // that of the test vectors
  const size_t split = std::min(input.find(symbolon::labels::kSnapshotUpdate), size);
  const auto update = ledger::DecodeUpdate(input.substr(split), network);
  const bool has_update = update.ok() && IsSmall(update->head);
  if (const auto segment = ledger::DecodeSegment(input.substr(0, split)); segment.ok() && has_update) {
    ledger::StatusSnapshot::Assemble({*segment}, *update).IgnoreError();
  }
  auto snapshot = ledger::StatusSnapshot::Decode(input.substr(0, split), network);
  if (!snapshot.ok() || !IsSmall(snapshot->head())) return 0;
  snapshot->StatusOf(snapshot->head().head.status_count - 1).IgnoreError();
  if (has_update) snapshot->Updated(*update).IgnoreError();
  return 0;
}
