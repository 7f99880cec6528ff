#include "identity/canonical/folded_name.h"

#include <unicode/uscript.h>

#include <string>

#include "identity/canonical/unicode.h"

namespace symbolon::identity {
namespace {

// Other marks stay. In Thai and in Indic scripts they are the vowels, and tell twins apart.
bool IsOptionalSign(char32_t c) {
  const bool is_accent = c >= 0x300 && c <= 0x36F;
  const bool is_hebrew_or_arabic_point = c >= 0x591 && c <= 0x6FF && IsMark(c);
  const bool is_tatweel_or_apostrophe = c == 0x640 || (c >= 0x2B9 && c <= 0x2BF);
  return is_accent || is_hebrew_or_arabic_point || is_tatweel_or_apostrophe;
}

// Latin letters that Unicode does not take apart, and those that Persian and Arabic keyboards type differently: Farsi yeh, alef
// maksura and keheh.
std::u32string_view PlainLetter(const char32_t& c) {
  constexpr std::pair<char32_t, std::u32string_view> kPlain[] = {
      {U'Đ', U"D"},  {U'Ð', U"D"},  {U'Ø', U"O"},       {U'Ł', U"L"},       {U'Ħ', U"H"},      {U'Æ', U"AE"},
      {U'Œ', U"OE"}, {U'ẞ', U"SS"}, {0x6CC, U"\u064A"}, {0x649, U"\u064A"}, {0x6A9, U"\u0643"}};
  for (const auto& [letter, plain] : kPlain) {
    if (c == letter) return plain;
  }
  return {&c, 1};
}

}  // namespace

std::vector<Bytes> FoldedWords(ByteView name) {
  std::vector<Bytes> words;
  const Canonical<std::u32string> text = DecodeUtf8(name);
  if (!text.ok()) return words;
  std::u32string word;
  for (const char32_t& c : Nfd(ToUpper(Nfkc(*text))) + U' ') {
    if (IsOptionalSign(c)) continue;
    if (IsLetter(c) || IsMark(c) || IsNumber(c)) word += PlainLetter(c);
    if (word.empty() || !(IsSeparator(c) || IsPunctuationOrSymbol(c))) continue;
    words.push_back(EncodeUtf8(word));
    word.clear();
  }
  return words;
}

Bytes FoldedName(ByteView name) {
  Bytes all;
  for (const Bytes& word : FoldedWords(name)) all += word;
  return all;
}

std::set<int> ScriptsOf(ByteView name) {
  std::set<int> scripts;
  const Canonical<std::u32string> text = DecodeUtf8(name);
  if (!text.ok()) return scripts;
  for (const char32_t c : *text) {
    UErrorCode status = U_ZERO_ERROR;
    const UScriptCode script = uscript_getScript(static_cast<UChar32>(c), &status);
    if (IsLetter(c) && script != USCRIPT_COMMON) scripts.insert(script);
  }
  return scripts;
}

}  // namespace symbolon::identity
