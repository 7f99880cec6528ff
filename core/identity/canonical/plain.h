#pragma once
// Most values of a register need few of the rules for canonical forms. These functions recognise such values, so that a
// fast path can give the same result as the general one. Thread-safe.

#include <array>
#include <atomic>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>

#include "base/bytes.h"

namespace symbolon::identity {

// Memoises kCompute(c) for a pure function. Results for the Basic Multilingual Plane are cached in a lazily filled
// table. Races are harmless, because all threads store the same value. A result must have 1, 2, 4 or 8 bytes, so that
// it stays in a CPU register.
template <auto kCompute>
inline auto Remembered(char32_t c) {
  using Result = decltype(kCompute(c));
  static_assert(sizeof(uint64_t) % sizeof(Result) == 0);
  static constinit std::array<std::atomic<uint64_t>, 0x10000> table{};
  uint64_t entry = c < table.size() ? table[c].load(std::memory_order_relaxed) : 0;
  if (entry == 0) [[unlikely]] {
    const Result computed = kCompute(c);
    entry = ~uint64_t{0};  // so that a small result of 0 is remembered, too
    std::memcpy(&entry, &computed, sizeof computed);
    if (c < table.size()) table[c].store(entry, std::memory_order_relaxed);
  }
  Result result;
  std::memcpy(&result, &entry, sizeof result);
  return result;
}

// What the quick check of UAX #15 (section 9) needs to know of a character.
struct QuickCheck {
  uint8_t combining_class;
  bool is_nfc, is_nfkc, is_nfd;  // the answer is "yes", not "maybe"
};
QuickCheck QuickCheckOf(char32_t c);
// Whether NFKC leaves the character unchanged in every context.
bool IsInert(char32_t c);

// Returns true only if CanonicalText() would leave `value` unchanged. It returns false for the rare canonical texts
// that fail the quick check.
bool IsPlainText(ByteView value);

// Removes the first character from well-formed UTF-8 that is not empty.
inline char32_t TakeCharacter(ByteView& text) {
  const uint8_t first = Data(text)[0];
  const size_t length = first < 0x80 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
  char32_t c = length == 1 ? first : first & (0x7F >> length);
  for (size_t i = 1; i < length; ++i) c = c << 6 | (Data(text)[i] & 0x3F);
  text.remove_prefix(length);
  return c;
}

struct WrittenNumber {
  int value = 0;
  int digits = 0;
};
// Parses "2024-02-03" or "3.2.2024": three numbers of one to four ASCII digits, with one of "-/." between them.
std::optional<std::array<WrittenNumber, 3>> ThreeNumbers(ByteView text);

}  // namespace symbolon::identity
