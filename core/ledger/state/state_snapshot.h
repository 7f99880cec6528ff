#pragma once
// The state as pieces to store: a small record, and tables of which only the changed rows are written.

#include <absl/status/statusor.h>

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "ledger/state/place.h"
#include "ledger/state/status_register.h"

namespace symbolon::ledger {

// The sequence that a key used last.
struct KeySequence {
  std::string issuer;
  uint32_t key_id = 0;
  uint64_t sequence = 0;
  auto operator<=>(const KeySequence&) const = default;
};

// A few hundred bytes, written whole with every range of applied entries.
struct StateMeta {
  Digest network{};
  Place place;                       // after the last applied entry
  std::vector<Digest> ledger_range;  // compact range of the ledger tree
  Digest status_root{};
  Digest registry_digest{};
  bool operator==(const StateMeta&) const = default;
};

Bytes EncodeStateMeta(const StateMeta& meta);
// DataLoss unless the bytes are exactly one record.
absl::StatusOr<StateMeta> DecodeStateMeta(ByteView bytes);

// All pieces.
struct StateSnapshot {
  StateMeta meta;
  std::vector<KeySequence> sequences;  // any order
  Bytes status_chunks;                 // all, one after the other
  Bytes membership;                    // EncodeMembership; empty: that of the genesis
};

// The rows that changed since the last State::TakeChanges(), and the new record.
struct StateChanges {
  StateMeta meta;
  std::vector<KeySequence> sequences;
  StatusRegister::Chunks status_chunks;
  Bytes membership;  // EncodeMembership; empty: unchanged
};

}  // namespace symbolon::ledger
