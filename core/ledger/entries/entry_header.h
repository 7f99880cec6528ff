#pragma once
// The header of an entry. It is replicated, hashed into the ledger tree and kept for ever, exactly as its leader
// made it (docs/specification/formats.md section 7). The roots in its payload bind the body of a batch to it.

#include <absl/status/statusor.h>

#include <cstdint>

#include "base/bytes.h"
#include "ledger/entries/batch_limits.h"

namespace symbolon::ledger {

// Kinds of entries. A header may carry a number that is none of these; the verdict is then unknown_kind.
enum class Kind : uint8_t {
  kNoOp = 0,
  kBatch = 1,
  kStatus = 2,
  kGovernance = 3,
  kConfiguration = 4,
  kTags = 5,  // from rules 1 on
};

// "batch", "status", ...; "unknown" for a number that is no kind.
std::string_view KindName(Kind kind);

// A whole header is one leaf of a C2SP entry bundle, whose length prefix has 16 bits.
inline constexpr size_t kMaxEntryHeaderSize = 0xffff;
// Tag, index, term, time, kind, first attestation number, count and the payload's length.
inline constexpr size_t kEntryHeaderOverhead = 16 + 8 + 8 + 8 + 1 + 8 + 4 + 2;
inline constexpr size_t kMaxPayloadSize = kMaxEntryHeaderSize - kEntryHeaderOverhead;

// The newest rules for entries that this program knows (docs/specification/formats.md section 7.4). Whoever changes how entries are
// judged gives the new rules the next number, and leaves entries of older ones as they were. A test links another
// newest_rules.cc to get the next version of the programs.
extern const uint8_t kNewestRules;
// Released verifiers refuse entries of later rules. So those begin only with a decision that needs them.
inline constexpr uint8_t kLastRulesThatBeginByThemselves = 1;

struct EntryHeader {
  uint8_t rules = 0;     // never decreases
  uint64_t index = 0;    // entry index = Raft index, from 1
  uint64_t term = 0;     // Raft term
  uint64_t time_ms = 0;  // leader's time; never decreases
  Kind kind = Kind::kNoOp;
  // The sum of attestation_count over all earlier entries.
  uint64_t first_attestation_number = 0;
  // 1..4096 for a batch, 0 for every other kind. Consumed whatever the verdict.
  uint32_t attestation_count = 0;
  Bytes payload;  // at most kMaxPayloadSize
};

// The exact bytes. The payload must fit.
Bytes EncodeEntryHeader(const EntryHeader& header);

// InvalidArgument when the bytes are no header: wrong tag, wrong lengths, a count that does not go with the
// kind, or longer than kMaxEntryHeaderSize. Otherwise as CheckRules.
absl::StatusOr<EntryHeader> DecodeEntryHeader(ByteView bytes);

// Unimplemented, with what to do, when the entry follows rules that this program does not know: then it must not be
// judged, nor any entry after it. OK for bytes that are no header.
absl::Status CheckRules(ByteView header);

// The leaf hash of the ledger tree, over the header's bytes as received. Works on any bytes.
Digest EntryLeafHash(ByteView header_bytes);

}  // namespace symbolon::ledger
