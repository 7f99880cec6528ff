#include "client/scans/scan.h"

#include <absl/strings/ascii.h>
#include <absl/strings/match.h>

#include <algorithm>
#include <set>
#include <vector>

#include "base/text_encoding.h"
#include "base/utf8.h"
#include "client/scans/zone.h"

namespace symbolon {
namespace {

constexpr std::string_view kScannedCode = "SYMBOLON:", kScannedFile = "symbolon-presentation-";
constexpr size_t kLongestScan = 16384;  // a full QR code in Thai letters has fewer bytes

using TypedKeys = std::vector<std::string_view>;  // a character each

bool IsScanMargin(char c) {
  return c == ' ' || IsScanControl(c);
}

size_t ScanPrefixLength(std::string_view line) {
  if (line.empty()) return 0;
  if (IsScanMargin(line[0])) return 1;
  const bool is_aim =
      line.size() >= 3 && line[0] == ']' && absl::ascii_isalpha(line[1]) && absl::ascii_isalnum(line[2]);
  return is_aim || line.starts_with("\xEF\xBB\xBF") ? 3 : 0;
}

std::string ReadScannedLine(std::string_view typed) {
  while (const size_t length = ScanPrefixLength(typed)) typed.remove_prefix(length);
  // A space is a digit of Base45, but too large for the last one.
  while (!typed.empty() && IsScanMargin(typed.back())) typed.remove_suffix(1);
  if (absl::StartsWithIgnoreCase({typed.data(), typed.size()}, "SYMBOLON:"))
    return absl::AsciiStrToUpper(std::string(typed));
  std::string line(typed);
  for (const char* const swapped : {"HTTP://", "HTTPS://", "{\"DATA\"", "SYMBOLON-PRESENTATION-"}) {
    if (!typed.starts_with(swapped)) continue;
    for (char& c : line) c = absl::ascii_isupper(c) ? absl::ascii_tolower(c) : absl::ascii_toupper(c);
  }
  return line;
}

bool IsForeignKey(std::string_view key, std::string_view signs) {
  return !absl::ascii_isalnum(key[0]) && signs.find(key[0]) == std::string_view::npos;
}

template <typename Predicate>
bool HasRunOfKeys(const TypedKeys& keys, size_t length, Predicate counts) {
  for (size_t i = 1, run = 1; i < keys.size(); ++i) {
    run = keys[i] == keys[i - 1] ? run + 1 : 1;
    if (run >= length && counts(keys[i])) return true;
  }
  return false;
}

// In every layout, a code is one long line with few spaces, and with the zeros of its 64-bit numbers.
bool IsGarbledCode(const TypedKeys& keys) {
  const auto spaces = static_cast<size_t>(std::ranges::count(keys, std::string_view(" ")));
  // The space bar of Khmer and Dzongkha types other characters.
  return keys.size() >= 200 && (spaces > 0 || keys[0].size() > 1) && spaces < keys.size() / 12 &&
         std::ranges::none_of(keys, [](auto key) { return IsScanControl(key[0]); }) &&
         std::ranges::count_if(keys, [](auto key) { return IsForeignKey(key, " $%*+-./:"); }) > 2 &&
         HasRunOfKeys(keys, 6, [](auto key) { return key != " "; });
}

// One line or all, with other letters or another filler. Dead keys and ligatures change the length.
bool IsGarbledZone(TypedKeys keys) {
  const size_t blanks = std::erase_if(keys, [](auto key) { return IsScanMargin(key[0]); });
  if (keys.size() < 28 || keys.size() > 100 || blanks > keys.size() / 40) return false;
  return std::ranges::any_of(keys, [](auto key) { return !absl::ascii_isascii(key[0]); }) ||
         HasRunOfKeys(keys, 2, [](auto key) { return IsForeignKey(key, "</"); }) ||
         HasRunOfKeys(keys, 5, [](auto key) { return absl::ascii_isalpha(key[0]); });
}

}  // namespace

bool HasStartOfBinarySeal(std::string_view bytes) {
  // In UTF-8 the first byte has become a letter or the replacement character, perhaps after a byte order mark.
  for (const std::string_view magic : {"\xDC", "\u00DC", "\uFFFD", "\uFEFF\u00DC", "\uFEFF\uFFFD"}) {
    if (!bytes.starts_with(magic)) continue;
    const std::string_view version = bytes.substr(magic.size(), 1);
    return version == "\x02" || version == "\x03";
  }
  return false;
}

std::string ReadScan(std::string_view typed) {
  if (const ByteView bytes = typed.substr(typed.starts_with("]d1") ? 3 : 0); HasStartOfBinarySeal(bytes))
    return ToHex(bytes);
  const bool is_plain = (typed.starts_with(kScannedCode) || typed.starts_with(kScannedFile)) &&
                        !IsScanMargin(typed.back()) && !typed.contains('\n') && !typed.contains('\r');
  if (is_plain || typed.size() > kLongestScan) return std::string(typed);
  std::string text;
  for (std::string_view rest = typed; !rest.empty();) {
    const auto end = static_cast<size_t>(
        std::ranges::find_if(rest, [](char c) { return c == '\r' || c == '\n'; }) - rest.begin());
    const std::string line = ReadScannedLine(rest.substr(0, end));
    if (!text.empty() && !line.empty()) text += '\n';
    text += line;
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  // Stripping lines damages a binary seal, and a second reading would take the rest for a whole one.
  return text.empty() || HasStartOfBinarySeal(text) ? std::string(typed) : text;
}

bool IsInOtherLayout(std::string_view text) {
  if (text.size() > kLongestScan || text.starts_with("{\"") || text.starts_with(kScannedFile)) return false;
  TypedKeys keys;
  for (std::string_view rest = text; !rest.empty(); rest.remove_prefix(keys.back().size()))
    keys.push_back(rest.substr(0, std::max<size_t>(Utf8Length(rest), 1)));
  constexpr size_t kFewestDifferent = 5;
  if (std::set(keys.begin(), keys.end()).size() < kFewestDifferent) return false;
  return IsGarbledCode(keys) || (!text.starts_with(kScannedCode) && IsGarbledZone(keys));
}

bool EndsScan(std::string_view line, char next) {
  if (next != '\t') return next == '\r' || next == '\n' || next == kEndOfScan;
  // Other texts may have tabs inside.
  if (line.size() > kLongestScan || line.rfind('\t') != std::string_view::npos) return false;
  const std::string text = ReadScan(line);
  return text.starts_with(kScannedCode) || text.starts_with("http") || passports::LooksLikeZone(text) ||
         IsInOtherLayout(text);
}

}  // namespace symbolon
