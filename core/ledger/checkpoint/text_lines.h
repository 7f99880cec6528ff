#pragma once
// The line-based texts of C2SP: decimals, hashes and lines, each with exactly one accepted form.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/bytes.h"

namespace symbolon::ledger {

// ASCII decimal without sign, leading zeros or overflow.
std::optional<uint64_t> ParseDecimal(std::string_view text);

// Standard base64 of exactly 32 bytes. InvalidArgument, saying what is wrong, without the text itself.
absl::StatusOr<Digest> ParseHash(std::string_view base64);

// Takes lines off the front of a text. Views point into the text.
class LineReader {
 public:
  explicit LineReader(ByteView text) : rest_(text) {}

  // The next line without its LF, or nullopt when no LF is left.
  std::optional<std::string_view> Next();

  ByteView rest() const { return rest_; }
  int line_number() const { return line_number_; }  // of the line taken last, from 1

 private:
  ByteView rest_;
  int line_number_ = 0;
};

}  // namespace symbolon::ledger
