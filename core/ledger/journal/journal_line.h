#pragma once
// The journal of look-ups: what an issuer's node writes down about a question before it answers (docs/specification/formats.md section 16).
// It says who asked, when, how much and what for. It cannot say for whom, because the node does not learn that.
//
// Each day has a file of text lines. The first one says how the journal stood before this day. Each other line is a leaf of one
// Merkle tree over all days.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "ledger/merkle/compact_range.h"

namespace symbolon::ledger {

enum class LookupOutcome : uint8_t {
  kEvaluated = 0,
  kNotPermitted = 1,  // no such purpose, or none of this agency
  kBudgetUsedUp = 2,
  kNoSuchKey = 3,  // or the question is malformed
};

struct JournalLine {
  uint64_t number = 0;  // from 1, over all days
  Digest before{};      // leaf hash of the line before; zero in line 1
  uint64_t time_ms = 0;
  std::string asker;  // agency id
  Digest client{};    // digest of the key with which it asked
  uint16_t record_type = 0;
  uint16_t profile = 0;
  uint32_t epoch = 0;
  std::string purpose;     // empty: one that the issuer's rules do not have
  uint16_t questions = 0;  // for so many tags
  LookupOutcome outcome = LookupOutcome::kEvaluated;
  bool operator==(const JournalLine&) const = default;
};

// The leaf's data. The texts must fit into 255 bytes.
Bytes EncodeJournalLine(const JournalLine& line);
absl::StatusOr<JournalLine> DecodeJournalLine(ByteView leaf);

// How a journal stands behind some line.
struct JournalPlace {
  CompactRange tree;
  Digest last{};  // leaf hash of that line; zero before line 1
  bool operator==(const JournalPlace&) const = default;
};

// The next line as text, with its line end. Its number and the hash before it are those that belong here.
Bytes AppendJournalLine(JournalLine line, JournalPlace& place);
// The first line of a day, likewise.
Bytes BeginJournalDay(const JournalPlace& place);
absl::StatusOr<JournalPlace> DecodeJournalPlace(ByteView bytes);

// Days count from 1970-01-01 UTC. The name of a day's file is its date: "2026-12-24".
inline constexpr uint64_t kMsOfDay = 86'400'000;
std::string JournalDayName(uint32_t day);
std::optional<uint32_t> ParseJournalDayName(std::string_view name);

}  // namespace symbolon::ledger
