#include "identity/canonical/unicode.h"

#include <unicode/locid.h>
#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/unistr.h>
#include <unicode/uscript.h>
#include <unicode/utf8.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "identity/canonical/plain.h"

namespace symbolon::identity {
namespace {

constexpr uint8_t kUnicodeMajor = 15;
constexpr uint8_t kUnicodeMinor = 0;

bool AllBelow(const std::u32string& text, char32_t limit) {
  return std::all_of(text.begin(), text.end(), [limit](char32_t c) { return c < limit; });
}

icu::UnicodeString ToIcu(std::u32string_view text) {
  return icu::UnicodeString::fromUTF32(reinterpret_cast<const UChar32*>(text.data()),
                                       static_cast<int32_t>(text.size()));
}

std::u32string FromIcu(const icu::UnicodeString& text) {
  std::u32string out;
  out.reserve(text.length());
  for (int32_t i = 0; i < text.length(); i = text.moveIndex32(i, 1)) {
    out.push_back(static_cast<char32_t>(text.char32At(i)));
  }
  return out;
}

// Sorting a run of combining marks takes quadratic time. So a long run is normalised in pieces, much as in the Stream-Safe
// Text Format of UAX #15. No canonical text has room for such a run.
std::u32string Normalize(const icu::Normalizer2* normalizer, const std::u32string& text, UErrorCode status) {
  constexpr size_t kLongestRun = 160;
  icu::UnicodeString out;
  size_t start = 0;
  for (size_t at = 0, run = 0; U_SUCCESS(status) && text.size() > kLongestRun && at < text.size(); ++at) {
    run = normalizer->hasBoundaryBefore(static_cast<UChar32>(text[at])) ? 0 : run + 1;
    if (run <= kLongestRun) continue;
    out += normalizer->normalize(ToIcu(std::u32string_view(text).substr(start, at - start)), status);
    start = at;
    run = 0;
  }
  if (U_SUCCESS(status)) out += normalizer->normalize(ToIcu(std::u32string_view(text).substr(start)), status);
  // ICU has these tables in its library. It fails only if the installation is broken or there is no
  // memory left.
  if (U_FAILURE(status)) std::abort();
  return FromIcu(out);
}

// UAX #15 section 9.
bool PassesQuickCheck(const std::u32string& text, bool QuickCheck::*form) {
  uint8_t class_before = 0;
  for (const char32_t c : text) {
    const QuickCheck check = QuickCheckOf(c);
    if (!(check.*form) || (check.combining_class != 0 && check.combining_class < class_before)) return false;
    class_before = check.combining_class;
  }
  return true;
}

std::u32string UpperByIcu(const std::u32string& text) {
  return FromIcu(ToIcu(text).toUpper(icu::Locale::getRoot()));
}

// 0 if there are several, as SS for ß. Without the rules of a language, the neighbours do not matter.
char32_t OneCapital(char32_t c) {
  const std::u32string upper = UpperByIcu({c});
  return upper.size() == 1 ? upper[0] : 0;
}

uint32_t CategoryByIcu(char32_t c) {
  UVersionInfo age{};
  u_charAge(static_cast<UChar32>(c), age);
  if (std::make_pair(age[0], age[1]) > std::make_pair(kUnicodeMajor, kUnicodeMinor)) return U_GC_CN_MASK;
  return U_GET_GC_MASK(static_cast<UChar32>(c));
}

uint32_t CategoryMask(char32_t c) {
  return Remembered<CategoryByIcu>(c);
}

}  // namespace

Canonical<std::u32string> DecodeUtf8(ByteView bytes) {
  std::u32string out;
  out.reserve(bytes.size());
  const size_t length = bytes.size();
  for (size_t i = 0; i < length;) {
    UChar32 c = 0;
    U8_NEXT(bytes.data(), i, length, c);
    if (c < 0) return RejectCode::kBadEncoding;
    out.push_back(static_cast<char32_t>(c));
  }
  return out;
}

Bytes EncodeUtf8(const std::u32string& text) {
  Bytes out;
  out.reserve(text.size());
  for (const char32_t c : text) {
    uint8_t buffer[U8_MAX_LENGTH];
    size_t n = 0;
    U8_APPEND_UNSAFE(buffer, n, c);
    for (size_t i = 0; i < n; ++i) out.push_back(static_cast<char>(buffer[i]));
  }
  return out;
}

// Nothing below U+0300 changes under NFC, and nothing below U+0080 under any form.
std::u32string Nfc(const std::u32string& text) {
  if (AllBelow(text, 0x300) || PassesQuickCheck(text, &QuickCheck::is_nfc)) return text;
  UErrorCode status = U_ZERO_ERROR;
  const icu::Normalizer2* normalizer = icu::Normalizer2::getNFCInstance(status);
  return Normalize(normalizer, text, status);
}

std::u32string Nfkc(const std::u32string& text) {
  if (AllBelow(text, 0x80) || PassesQuickCheck(text, &QuickCheck::is_nfkc)) return text;
  UErrorCode status = U_ZERO_ERROR;
  const icu::Normalizer2* normalizer = icu::Normalizer2::getNFKCInstance(status);
  return Normalize(normalizer, text, status);
}

std::u32string Nfd(const std::u32string& text) {
  if (AllBelow(text, 0x80) || PassesQuickCheck(text, &QuickCheck::is_nfd)) return text;
  UErrorCode status = U_ZERO_ERROR;
  const icu::Normalizer2* normalizer = icu::Normalizer2::getNFDInstance(status);
  return Normalize(normalizer, text, status);
}

std::u32string ToUpper(const std::u32string& text) {
  std::u32string upper = text;
  for (char32_t& c : upper) {
    c = Remembered<OneCapital>(c);
    if (c == 0) return UpperByIcu(text);
  }
  return upper;
}

bool IsForbidden(char32_t c) {
  return (CategoryMask(c) & (U_GC_CC_MASK | U_GC_CS_MASK | U_GC_CO_MASK | U_GC_CN_MASK)) != 0;
}
bool IsLetter(char32_t c) {
  return (CategoryMask(c) & U_GC_L_MASK) != 0;
}
bool IsMark(char32_t c) {
  return (CategoryMask(c) & U_GC_M_MASK) != 0;
}
bool IsNonspacingMark(char32_t c) {
  return (CategoryMask(c) & (U_GC_MN_MASK | U_GC_ME_MASK)) != 0;
}
bool IsNumber(char32_t c) {
  return (CategoryMask(c) & U_GC_N_MASK) != 0;
}
bool IsPunctuationOrSymbol(char32_t c) {
  return (CategoryMask(c) & (U_GC_P_MASK | U_GC_S_MASK)) != 0;
}
bool IsSeparator(char32_t c) {
  return (CategoryMask(c) & U_GC_Z_MASK) != 0;
}

bool IsLatinOrCommon(char32_t c) {
  UErrorCode status = U_ZERO_ERROR;
  const UScriptCode script = uscript_getScript(static_cast<UChar32>(c), &status);
  return script == USCRIPT_LATIN || script == USCRIPT_COMMON || script == USCRIPT_INHERITED;
}

std::u32string AsciiDigits(std::u32string text) {
  for (char32_t& c : text) {
    const int digit = u_charDigitValue(static_cast<UChar32>(c));
    if (digit >= 0) c = U'0' + static_cast<char32_t>(digit);
  }
  return text;
}

}  // namespace symbolon::identity
