#include "office/passphrase_forms.h"

#include <absl/strings/str_replace.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "base/secret.h"
#include "base/utf8.h"
#include "identity/canonical/unicode.h"
#include "tables/text/text_decoder.h"

namespace symbolon::office {
namespace {

constexpr char kWesternCodePage[] = "windows-1252";

std::string UpToLineEnd(ByteView bytes) {
  return std::string(bytes.substr(0, bytes.find_first_of("\r\n")));
}

bool IsLowByte(char byte) {
  return static_cast<unsigned char>(byte) < ' ';
}

// Tells whether there is no control character, other than those that editors and scripts put into text files.
bool IsEightBitText(ByteView bytes) {
  while (bytes.ends_with('\0') || bytes.ends_with('\x1a')) bytes.remove_suffix(1);
  return std::ranges::none_of(bytes,
                              [](char c) { return IsLowByte(c) && c != '\t' && c != '\r' && c != '\n'; });
}

// Returns nothing if the first line is not valid in the encoding. A byte order mark overrules the encoding.
std::optional<std::u32string> DecodeFirstLine(ByteView bytes, const char* encoding) {
  absl::StatusOr<TextDecoder> decoder = TextDecoder::Create(encoding);
  std::string text;
  const WipeOnExit wipe(text);
  const bool is_valid = decoder.ok() && decoder->Decode(bytes, /*last=*/true, text);
  if (!is_valid && text.find_first_of("\r\n") == std::string::npos) return std::nullopt;
  return *identity::DecodeUtf8(UpToLineEnd(text));
}

// Returns the first line if the bytes are UTF-16, or UTF-32 with a byte order mark.
std::optional<std::u32string> DecodeWideLine(ByteView bytes) {
  using std::string_view_literals::operator""sv;
  if (bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF") || bytes.starts_with("\0\0\xFE\xFF"sv))
    return DecodeFirstLine(bytes, "utf-16le");
  if (bytes.size() % 2 != 0 || (IsEightBitText(bytes) && IsUtf8(bytes))) return std::nullopt;
  // Without a mark, the high bytes show the order: they vary little, and are low in all alphabets.
  std::array<std::set<char>, 2> seen;
  for (size_t i = 0; i < bytes.size(); ++i) seen[i % 2].insert(bytes[i]);
  const bool seems_big_endian =
      !bytes.ends_with("\n\0"sv) && (bytes.ends_with("\0\n"sv) || seen[0].size() < seen[1].size());
  for (const bool is_big_endian : {seems_big_endian, !seems_big_endian}) {
    const std::set<char>& high = seen[is_big_endian ? 0 : 1];
    if (!high.contains('\0') && !std::ranges::all_of(high, IsLowByte)) continue;
    auto line = DecodeFirstLine(bytes, is_big_endian ? "utf-16be" : "utf-16le");
    const auto is_no_text = [](char32_t c) { return c != '\t' && identity::IsForbidden(c); };
    if (line && std::ranges::none_of(*line, is_no_text)) return line;
  }
  return std::nullopt;
}

// These are the soft hyphen, spaces without a width, and marks of the direction. Joiners change what is seen, and stay.
bool IsUnseenInPassphrase(char32_t c) {
  return c == 0xAD || c == 0x61C || c == 0x200B || c == 0x200E || c == 0x200F ||
         (c >= 0x202A && c <= 0x202E) || c == 0x2060 || (c >= 0x2066 && c <= 0x2069) || c == 0xFEFF;
}

std::u32string WithoutBlankEnds(std::u32string text) {
  const auto is_blank = [](char32_t c) {
    return c < ' ' || identity::IsSeparator(c) || IsUnseenInPassphrase(c);
  };
  while (!text.empty() && is_blank(text.back())) text.pop_back();
  text.erase(text.begin(), std::ranges::find_if_not(text, is_blank));
  return text;
}

// NFKC splits the vowel AM of Thai and Lao, which keyboards give whole. It is joined again, so that earlier releases
// get the same key from ordinary words in these languages.
std::string NormalWords(std::u32string text) {
  std::erase_if(text, IsUnseenInPassphrase);
  return absl::StrReplaceAll(identity::EncodeUtf8(WithoutBlankEnds(identity::Nfkc(text))),
                             {{"\u0E4D\u0E32", "\u0E33"}, {"\u0ECD\u0EB2", "\u0EB3"}});
}

std::string EncodeUtf16(const std::u32string& text, bool is_big_endian) {
  std::string bytes;
  const auto add = [&](char32_t unit) {
    const auto high = static_cast<char>(unit >> 8), low = static_cast<char>(unit & 0xFF);
    bytes += is_big_endian ? high : low;
    bytes += is_big_endian ? low : high;
  };
  for (const char32_t c : text) {
    if (c > 0xFFFF) add(0xD800 + ((c - 0x10000) >> 10));
    add(c > 0xFFFF ? 0xDC00 + (c & 0x3FF) : c);
  }
  return bytes;
}

// Returns an empty text if the code page lacks a character.
std::string EncodeWestern(const std::u32string& text) {
  std::string page;
  for (int byte = ' '; byte <= 0xFF; ++byte) page += static_cast<char>(byte);
  const std::u32string letters = DecodeFirstLine(page, kWesternCodePage).value_or(U"");
  std::string bytes;
  for (const char32_t c : text) {
    const size_t at = letters.find(c);
    if (at == std::u32string::npos) return "";
    bytes += page[at];
  }
  return bytes;
}

}  // namespace

std::string PassphraseOfFile(std::string content) {
  const WipeOnExit wipe(content);
  return DecodeWideLine(content) ? std::string(content) : UpToLineEnd(content);
}

PassphraseForms::PassphraseForms(ByteView given) {
  std::optional<std::u32string> text = DecodeWideLine(given);
  bytes_ = text ? UpToLineEnd(given) : std::string(given);
  if (!text && IsUtf8(given)) text = *identity::DecodeUtf8(given);
  is_unicode_ = text.has_value();
  if (!text && IsEightBitText(given)) text = DecodeFirstLine(given, kWesternCodePage);
  characters_ = bytes_.size();
  if (text) {
    words_ = NormalWords(*text);
    std::u32string seen = identity::Nfc(WithoutBlankEnds(*text));
    text_ = identity::EncodeUtf8(seen);
    std::erase_if(seen, IsUnseenInPassphrase);
    characters_ = seen.size();
  }
  // Random bytes are no words. Nor are spaces alone, which must not equal the empty passphrase.
  if (words_.empty()) words_ = bytes_;
}

PassphraseForms::~PassphraseForms() {
  for (std::string* const form : {&bytes_, &text_, &words_}) sodium_memzero(form->data(), form->size());
  for (std::string& form : all_) sodium_memzero(form.data(), form.size());
}

void PassphraseForms::Add(const std::string& form) {
  if (std::ranges::count(all_, form) == 0) all_.push_back(form);
}

const std::vector<std::string>& PassphraseForms::All(bool with_rare) {
  Add(words_);
  Add(bytes_);
  if (text_.empty()) return all_;
  const std::u32string composed = *identity::DecodeUtf8(text_);
  for (const std::string& text : {text_, identity::EncodeUtf8(identity::Nfd(composed))}) {
    for (const char* const end : {"", " "}) {
      for (const char* const mark : {"", "\uFEFF"}) Add(mark + text + end);
    }
  }
  if (const std::string western = EncodeWestern(composed); !western.empty()) {
    Add(western);
    Add(western + " ");
  }
  Add(UpToLineEnd(EncodeUtf16(U"\uFEFF" + composed, /*is_big_endian=*/false)));
  if (!with_rare) return all_;
  Add(UpToLineEnd(EncodeUtf16(composed, /*is_big_endian=*/false)));
  // In this order, the first byte of a line end was read as a part of the passphrase.
  for (const char32_t* const mark : {U"\uFEFF", U""}) {
    for (const char32_t* const end : {U"\n", U""})
      Add(UpToLineEnd(EncodeUtf16(mark + composed + end, /*is_big_endian=*/true)));
  }
  return all_;
}

}  // namespace symbolon::office
