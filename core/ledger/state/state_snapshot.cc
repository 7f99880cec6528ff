#include "ledger/state/state_snapshot.h"

#include "base/encoding.h"

namespace symbolon::ledger {
namespace {

// A local record, neither hashed nor signed: it has a version of its own instead of a label.
constexpr uint8_t kSnapshotVersion = 3;
constexpr size_t kMaxRange = 64;

}  // namespace

Bytes EncodeStateMeta(const StateMeta& meta) {
  Writer out;
  out.U8(kSnapshotVersion)
      .Fixed(meta.network)
      .U64(meta.place.index)
      .U64(meta.place.term)
      .U64(meta.place.time_ms)
      .U64(meta.place.attestation_count)
      .Fixed(meta.status_root)
      .Fixed(meta.registry_digest)
      .U8(static_cast<uint8_t>(meta.ledger_range.size()));
  for (const Digest& hash : meta.ledger_range) out.Fixed(hash);
  if (meta.place.rules != 0) out.U8(meta.place.rules);  // the first versions know no such field
  return out.Take();
}

absl::StatusOr<StateMeta> DecodeStateMeta(ByteView bytes) {
  Reader in(bytes, "state record");
  StateMeta meta;
  if (in.U8("version") != kSnapshotVersion)
    in.Fail("version", "was written by another version: rebuild from the ledger");
  meta.network = in.Fixed32("network");
  meta.place.index = in.U64("applied index");
  meta.place.term = in.U64("last term");
  meta.place.time_ms = in.U64("last time");
  meta.place.attestation_count = in.U64("attestation count");
  meta.status_root = in.Fixed32("status root");
  meta.registry_digest = in.Fixed32("registry digest");
  const uint8_t range = in.U8("ledger range");
  if (range > kMaxRange) in.Fail("ledger range", "more hashes than bits");
  for (uint8_t i = 0; i < range && in.ok(); ++i) meta.ledger_range.push_back(in.Fixed32("ledger range"));
  if (in.remaining() != 0) meta.place.rules = in.U8("rules");
  if (absl::Status end = in.ExpectEnd(); !end.ok()) return absl::DataLossError(end.message());
  return meta;
}

}  // namespace symbolon::ledger
