#include "node/clock/clock_message.h"

#include "base/encoding.h"

namespace symbolon::node {
namespace {

// The kinds 1 to 3 are those of head_message.cc.
constexpr uint8_t kClockQuestion = 4, kClockAnswer = 5;

}  // namespace

Bytes EncodeClockMessage(const ClockMessage& message) {
  return Writer()
      .U8(message.is_answer ? kClockAnswer : kClockQuestion)
      .U64(message.round)
      .U64(message.time_ms)
      .Take();
}

std::optional<ClockMessage> DecodeClockMessage(ByteView bytes) {
  Reader in(bytes, "message about clocks");
  const uint8_t kind = in.U8("kind");
  if (kind != kClockQuestion && kind != kClockAnswer) return std::nullopt;
  const ClockMessage message{kind == kClockAnswer, in.U64("round"), in.U64("time")};
  return in.ExpectEnd().ok() ? std::optional(message) : std::nullopt;
}

}  // namespace symbolon::node
