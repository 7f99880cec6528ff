#pragma once
// How a node reads another node's clock, inside consensus::ApplicationMessage (docs/specification/consensus.md, "Time").

#include <cstdint>
#include <optional>

#include "base/bytes.h"

namespace symbolon::node {

struct ClockMessage {
  bool is_answer = false;
  uint64_t round = 0;    // The asker chooses it, and the answer repeats it.
  uint64_t time_ms = 0;  // This is the sender's wall clock.
};

Bytes EncodeClockMessage(const ClockMessage& message);
// Returns nullopt unless the bytes are exactly one such message.
std::optional<ClockMessage> DecodeClockMessage(ByteView bytes);

}  // namespace symbolon::node
