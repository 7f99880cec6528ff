#include "tables/table/encoding_check.h"

#include <absl/status/statusor.h>
#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "base/bytes.h"
#include "base/status_macros.h"
#include "tables/table/table_row.h"
#include "tables/text/text_decoder.h"

namespace symbolon::office {
namespace {

// Two letters of a code page can be one of UTF-8 by chance, but not so many in a row.
constexpr size_t kLettersBeyondChance = 8;
constexpr size_t kWatchedBytes = size_t{64} * 1024;

bool BeginsLongCharacter(char c) {
  return static_cast<uint8_t>(c) >= 0xC0;
}

}  // namespace

void Utf8Watch::See(ByteView bytes, bool last) {
  std::string text;
  for (size_t at = 0; at < bytes.size() && !is_settled(); at += kWatchedBytes) {
    // A file that is cut off within a character is still UTF-8.
    has_bad_byte_ = !decoder_.Decode(bytes.substr(at, kWatchedBytes), /*last=*/false, text);
    letters_ += static_cast<size_t>(std::ranges::count_if(text, BeginsLongCharacter));
    sodium_memzero(text.data(), text.size());
    text.clear();
  }
  has_ended_ |= last;
}

bool Utf8Watch::is_utf8() const {
  return letters_ >= (has_ended_ && !has_bad_byte_ ? 1 : kLettersBeyondChance);
}

bool IsUtf8BeyondAscii(ByteView file) {
  Utf8Watch watch;
  watch.See(file, /*last=*/true);
  return watch.is_utf8();
}

bool HasManyZeroBytes(ByteView start) {
  // In any script, at least the delimiters and line ends have one. Zeros at the end only fill a block.
  constexpr size_t kCountedBytes = 1024, kMostBytesForAZero = 32;
  ByteView counted = start.substr(0, kCountedBytes);
  counted = counted.substr(0, counted.find_last_not_of('\0') + 1);
  const auto zeros = static_cast<size_t>(std::ranges::count(counted, '\0'));
  return zeros > 1 && zeros * kMostBytesForAZero > counted.size();
}

absl::StatusOr<std::optional<std::string>> FindContradiction(const TableFile& file,
                                                             const std::string& encoding) {
  std::string buffer(kWatchedBytes, '\0');
  ASSIGN_OR_RETURN(size_t count, file.read(0, buffer.data(), buffer.size()));
  const ByteView start(buffer.data(), count);
  if (start.empty() || HasByteOrderMark(start)) return std::nullopt;
  if (IsWideEncoding(encoding)) {
    if (start.contains('\0')) return std::nullopt;
    return fmt::format("The file has no zero bytes, so it cannot be {}", encoding);
  }
  if (HasManyZeroBytes(start))
    return "The file has zero bytes, so it is probably UTF-16 without a byte order mark";
  if (!IsCodePage(encoding)) return std::nullopt;
  Utf8Watch watch;
  for (uint64_t at = count;; at += count) {
    watch.See(ByteView(buffer.data(), count), /*last=*/count == 0 && at >= file.size);
    if (watch.is_settled() || count == 0) break;
    ASSIGN_OR_RETURN(count, file.read(at, buffer.data(), buffer.size()));
  }
  if (!watch.is_utf8()) return std::nullopt;
  return fmt::format("The file is UTF-8, and not {}", encoding);
}

}  // namespace symbolon::office
