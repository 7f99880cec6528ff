#pragma once
// Random bytes for those who need a few, very often.

#include <cstdint>
#include <span>

namespace symbolon::office {

// The system's, as from randombytes_buf. Each thread fetches some in advance, and wipes what it has given. Thread-safe.
void DrawRandom(std::span<uint8_t> out);

}  // namespace symbolon::office
