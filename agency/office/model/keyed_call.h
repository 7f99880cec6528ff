#pragma once
// Calls that have an idempotency key, and what the vault keeps of their acts (vault/staff/keyed_acts.h).

#include <cstdint>

#include "base/bytes.h"
#include "office/model/ids.h"

namespace symbolon::office {

// docs/reference/service.md states this limit.
inline constexpr uint64_t kKeysLastMs = uint64_t{7} * 86'400'000;

struct KeyedCall {
  Bytes key;         // the idempotency key, with its owner
  Digest request{};  // the hash of the method and its request
};

// One record's part in a call. The transaction that stores the act also stores this, so that a retry finds it.
struct KeyedAct {
  uint64_t key = 0, request = 0;  // keyed hashes
  RecordId record{};              // the version that the act has changed or made
  bool is_new = true;             // If false, the record was so already.
};

}  // namespace symbolon::office
