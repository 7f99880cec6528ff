#include "ledger/entries/entry_header.h"

#include <fmt/format.h>

#include <cstdlib>

#include "base/encoding.h"
#include "base/labels.h"
#include "base/status_macros.h"
#include "ledger/merkle/hash.h"

namespace symbolon::ledger {
namespace {

bool CountFits(Kind kind, uint32_t count) {
  return kind == Kind::kBatch ? count >= 1 && count <= kMaxBatchCount : count == 0;
}

// The tag of 16 bytes: a label, and the number of the rules.
uint8_t ReadRules(Reader& in) {
  if (in.Raw(labels::kEntryLeaf.size(), "tag") != labels::kEntryLeaf) in.Fail("tag", "is another tag");
  return in.U8("rules");
}

}  // namespace

std::string_view KindName(Kind kind) {
  switch (kind) {
    case Kind::kNoOp:
      return "no_op";
    case Kind::kBatch:
      return "batch";
    case Kind::kStatus:
      return "status";
    case Kind::kGovernance:
      return "governance";
    case Kind::kConfiguration:
      return "configuration";
    case Kind::kTags:
      return "tags";
  }
  return "unknown";
}

Bytes EncodeEntryHeader(const EntryHeader& header) {
  if (header.payload.size() > kMaxPayloadSize) std::abort();  // callers bound payloads before
  Writer out;
  out.Raw(labels::kEntryLeaf)
      .U8(header.rules)
      .U64(header.index)
      .U64(header.term)
      .U64(header.time_ms)
      .U8(static_cast<uint8_t>(header.kind))
      .U64(header.first_attestation_number)
      .U32(header.attestation_count)
      .Vec16(header.payload);
  return out.Take();
}

absl::Status CheckRules(ByteView header) {
  Reader in(header, "entry header");
  const uint8_t rules = ReadRules(in);
  const uint64_t index = in.U64("index");
  if (!in.ok() || rules <= kNewestRules) return absl::OkStatus();
  return absl::UnimplementedError(
      fmt::format("entry {} follows rules {}, and this program knows none after {}: install a newer version",
                  index, rules, kNewestRules));
}

absl::StatusOr<EntryHeader> DecodeEntryHeader(ByteView bytes) {
  RETURN_IF_ERROR(CheckRules(bytes));
  Reader in(bytes, "entry header");
  if (bytes.size() > kMaxEntryHeaderSize) in.Fail("size", "longer than an entry header may be");
  EntryHeader header;
  header.rules = ReadRules(in);
  header.index = in.U64("index");
  header.term = in.U64("term");
  header.time_ms = in.U64("time");
  header.kind = static_cast<Kind>(in.U8("kind"));
  header.first_attestation_number = in.U64("first attestation number");
  header.attestation_count = in.U32("attestation count");
  if (in.ok() && !CountFits(header.kind, header.attestation_count)) {
    in.Fail("attestation count", "does not go with the kind");
  }
  if (in.ok() && header.first_attestation_number + header.attestation_count < header.attestation_count) {
    in.Fail("first attestation number", "too large");
  }
  header.payload = in.Vec16("payload");
  if (absl::Status end = in.ExpectEnd(); !end.ok()) return end;
  return header;
}

Digest EntryLeafHash(ByteView header_bytes) {
  return LeafHash(header_bytes);
}

}  // namespace symbolon::ledger
