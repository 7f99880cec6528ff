#include "tables/table/encoding_check.h"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/bytes.h"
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

std::optional<EncodingFault> FindContradiction(ByteView start, bool is_whole, const std::string& encoding) {
  if (start.empty() || HasByteOrderMark(start)) return std::nullopt;
  if (IsWideEncoding(encoding))
    return start.contains('\0') ? std::nullopt : std::optional(EncodingFault::kIsNotWide);
  if (HasManyZeroBytes(start)) return EncodingFault::kIsWide;
  if (!IsCodePage(encoding)) return std::nullopt;
  Utf8Watch watch;
  watch.See(start, is_whole);
  return watch.is_utf8() ? std::optional(EncodingFault::kIsUtf8) : std::nullopt;
}

std::string ExplainEncodingFault(EncodingFault fault, const std::string& encoding, std::string_view setting) {
  const std::string remedy = fmt::format("Correct {}, or save the file as \"CSV UTF-8\".", setting);
  switch (fault) {
    case EncodingFault::kBadByte:
      return fmt::format(
          "This line is not {}. Save the file as \"CSV UTF-8\", or let {} name its encoding, such as {}. If "
          "only "
          "this line is damaged, type it again.",
          encoding, setting, encoding == "windows-1252" ? "windows-1250" : "windows-1252");
    case EncodingFault::kBadByteUnderMark:
      return "This line is not in the encoding that the file's byte order mark names. Type the line again, "
             "or "
             "export the table again.";
    case EncodingFault::kIsUtf8:
      return fmt::format("The file is UTF-8, and not {}. {}", encoding, remedy);
    case EncodingFault::kIsWide:
      return "The file has zero bytes, so it is probably UTF-16 without a byte order mark. " + remedy;
    case EncodingFault::kIsNotWide:
      return fmt::format("The file has no zero bytes, so it cannot be {}. {}", encoding, remedy);
  }
  std::unreachable();
}

}  // namespace symbolon::office
