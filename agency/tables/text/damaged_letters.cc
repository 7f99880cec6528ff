#include "tables/text/damaged_letters.h"

#include <absl/strings/ascii.h>
#include <unicode/uchar.h>
#include <unicode/ulocdata.h>
#include <unicode/uniset.h>
#include <unicode/uscript.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "identity/canonical/plain.h"
#include "identity/canonical/text.h"

namespace symbolon::office {
namespace {

// Signs that people write in names and places.
constexpr std::u32string_view kUsualSigns = U"‘’ʻʼ´“”«»„‐‑–—·・°ºª№،؛।॥־׳״።፣་";
// The letters of Windows-1252 beyond Latin-1. Other code pages are most often misread as this one.
constexpr std::u32string_view kMoreWesternLetters = U"ŠšŽžŒœŸ";
constexpr const char* kLanguagesWithWesternLetters[] = {"es", "pt", "fr", "de", "it", "ca", "nl",
                                                        "da", "nb", "sv", "fi", "is", "et", "cs",
                                                        "sk", "hu", "sq", "tr", "vi", "af"};

bool IsCapital(char32_t c) {
  return u_isupper(static_cast<UChar32>(c)) != 0;
}

bool IsSmall(char32_t c) {
  return u_islower(static_cast<UChar32>(c)) != 0 && c != U'º' && c != U'ª' && c != U'ß';
}

bool IsAmongUsualSigns(char32_t c) {
  return kUsualSigns.find(c) != std::u32string_view::npos;
}

bool IsUsualSign(char32_t c) {
  return identity::Remembered<IsAmongUsualSigns>(c);
}

// Japanese and Korean mix their scripts.
UScriptCode ScriptOfLetter(char32_t c) {
  if (!identity::IsLetter(c) || IsUsualSign(c)) return USCRIPT_COMMON;
  UErrorCode status = U_ZERO_ERROR;
  const UScriptCode script = uscript_getScript(static_cast<UChar32>(c), &status);
  const bool with_han = script == USCRIPT_HIRAGANA || script == USCRIPT_KATAKANA || script == USCRIPT_HANGUL;
  return with_han ? USCRIPT_HAN : script;
}

bool MixesScripts(const std::u32string& word) {
  UScriptCode first = USCRIPT_COMMON;
  for (const char32_t c : word) {
    const UScriptCode script = identity::Remembered<ScriptOfLetter>(c);
    if (script == USCRIPT_COMMON) continue;
    if (first != USCRIPT_COMMON && script != first) return true;
    first = script;
  }
  return false;
}

// "JosÃ", "MŘller". "McDonald" has only ASCII there.
bool HasStrayCapital(const std::u32string& word) {
  for (size_t i = 1; i < word.size(); ++i) {
    const char32_t before = word[i - 1], c = word[i];
    if (!IsCapital(c) || (c < 0x80 && before < 0x80)) continue;
    if (i == 1 && (before == U'h' || before == U'n' || before == U't')) continue;  // Irish: "hÓgáin"
    const bool is_last_capital = IsCapital(before) && i + 1 < word.size() && IsSmall(word[i + 1]);
    if ((IsSmall(before) && (c >= 0x80 || i + 1 == word.size() || !IsSmall(word[i + 1]))) || is_last_capital)
      return true;
  }
  return false;
}

// "S°ren". Apostrophes, hyphens and the Catalan dot belong there.
bool HasSignAmongLetters(const std::u32string& word) {
  constexpr std::u32string_view kOnlyAtEnds = U"°ºª№«»„“”–—";
  for (size_t i = 1; i + 1 < word.size(); ++i) {
    const bool goes_on = IsSmall(word[i + 1]) || (i > 1 && IsCapital(word[i - 1]) && IsCapital(word[i + 1]));
    if (goes_on && identity::IsLetter(word[i - 1]) && kOnlyAtEnds.find(word[i]) != std::u32string_view::npos)
      return true;
  }
  return false;
}

// UTF-8 that is read as Windows-1252 has "Ã" or "Â" before another such character. A mark needs a letter before it.
bool HasStraySign(const std::u32string& word) {
  char32_t before = U' ';
  for (const char32_t c : word) {
    const bool is_text = c < 0x80 || identity::IsLetter(c) || IsUsualSign(c) || identity::IsJoiner(c) ||
                         identity::IsInvisible(c) || u_isdigit(static_cast<UChar32>(c)) != 0 ||
                         (identity::IsMark(c) && before != U' ');
    if (!is_text ||
        (c >= 0x80 && c < 0x2100 && (before == U'Ã' || before == U'Â') && !identity::IsMark(c) &&
         (!identity::IsLetter(c) || c < 0xC0 || kMoreWesternLetters.find(c) != std::u32string_view::npos)))
      return true;
    before = c;
  }
  return false;
}

// "Yýlmaz" and "Ayþe" are Turkish read as Windows-1252. Icelandic, which has these letters, begins its syllables with þ.
bool LooksLikeMisreadTurkish(const std::u32string& word) {
  constexpr std::u32string_view kVowels = U"aeiouyýöü";
  const size_t thorn = word.find(U'þ', 1), y = word.find(U'ý');
  return (thorn != std::u32string::npos &&
          (thorn + 1 == word.size() || kVowels.find(word[thorn - 1]) != std::u32string_view::npos) &&
          word.find_first_of(U"áéíóú") == std::u32string::npos) ||
         (y != std::u32string::npos && y > 0 && (word[y - 1] == U'Y' || word[y - 1] == U'y'));
}

// Whether the language (ISO 639) has every letter of the word that is not ASCII, as far as CLDR knows.
bool FitsAlphabet(const std::u32string& word, const std::string& language) {
  thread_local std::map<std::string, icu::UnicodeSet> alphabets;
  const auto [found, is_new] = alphabets.try_emplace(language);
  icu::UnicodeSet& alphabet = found->second;
  if (is_new) {
    UErrorCode status = U_ZERO_ERROR;
    const icu::LocalULocaleDataPointer data(ulocdata_open(language.c_str(), &status));
    ulocdata_getExemplarSet(data.getAlias(), alphabet.toUSet(), USET_ADD_CASE_MAPPINGS, ULOCDATA_ES_STANDARD,
                            &status);
    alphabet.freeze();
  }
  return std::ranges::all_of(word, [&](char32_t c) {
    return c < 0x80 || IsUsualSign(c) || u_isdigit(static_cast<UChar32>(c)) != 0 ||
           alphabet.contains(static_cast<UChar32>(c)) != 0;
  });
}

// One bit for each language that has the letter.
uint32_t WesternLanguagesWith(char32_t c) {
  static_assert(std::size(kLanguagesWithWesternLetters) <= 32);
  uint32_t languages = 0;
  for (const char* const language : kLanguagesWithWesternLetters)
    languages = languages << 1 | (FitsAlphabet({c}, language) ? 1 : 0);
  return languages;
}

// "Dvoøák": no language has both ø and á.
bool HasLettersOfNoLanguage(const std::u32string& word) {
  const auto is_western = [](char32_t c) {
    return c <= 0xFF || kMoreWesternLetters.find(c) != std::u32string_view::npos;
  };
  if (!std::ranges::all_of(word, is_western)) return false;
  uint32_t languages = ~uint32_t{0};
  for (const char32_t c : word) languages &= identity::Remembered<WesternLanguagesWith>(c);
  return languages == 0;
}

// "MU#OZ", "Jos_"
bool HasSignForLetter(ByteView text) {
  for (size_t at = 1; at < text.size(); ++at) {
    if (text[at] != '#' && text[at] != '_') continue;
    const bool letter_follows = at + 1 < text.size() && absl::ascii_isalpha(text[at + 1]);
    if (absl::ascii_isalpha(text[at - 1]) && (letter_follows || text[at] == '_')) return true;
  }
  return false;
}

// "&eacute;", "&#233;"
bool HasEntity(ByteView text) {
  for (size_t at = text.find('&'); at != ByteView::npos; at = text.find('&', at + 1)) {
    size_t end = at + 1;
    while (end < text.size() && (absl::ascii_isalnum(text[end]) || text[end] == '#')) ++end;
    if (end > at + 2 && end < text.size() && text[end] == ';') return true;
  }
  return false;
}

// Splits a UTF-8 text at white space and ASCII punctuation, and returns the words in NFC.
std::vector<std::u32string> WordsOfCell(ByteView text) {
  const identity::Canonical<std::u32string> points = identity::DecodeUtf8(text);
  if (!points.ok()) return {};
  const std::u32string composed = identity::Nfc(*points);
  const auto parts = [](char32_t c) {
    return c < 0x80 ? !absl::ascii_isalpha(static_cast<char>(c)) : identity::IsWhiteSpace(c);
  };
  std::vector<std::u32string> words;
  for (auto end = composed.begin(); end != composed.end();) {
    const auto start = std::find_if_not(end, composed.end(), parts);
    end = std::find_if(start, composed.end(), parts);
    if (start != end) words.emplace_back(start, end);
  }
  return words;
}

bool IsDamagedWord(const std::u32string& word) {
  if (std::ranges::all_of(word, [](char32_t c) { return c < 0x80; })) return false;
  return HasStraySign(word) || HasSignAmongLetters(word) || HasStrayCapital(word) || MixesScripts(word) ||
         LooksLikeMisreadTurkish(word) || HasLettersOfNoLanguage(word);
}

}  // namespace

bool IsStructuredData(ByteView text) {
  return std::ranges::any_of(text, [](char c) { return c == '{' || c == '}'; }) ||
         (text.starts_with('[') && text.find_first_not_of("[ ") == text.find_first_of("\"']"));
}

bool HasDamagedLetters(ByteView text) {
  if (text.find('?') != ByteView::npos || HasSignForLetter(text) || HasEntity(text) || IsStructuredData(text))
    return true;
  return !std::ranges::all_of(text, absl::ascii_isascii) &&
         std::ranges::any_of(WordsOfCell(text), IsDamagedWord);
}

}  // namespace symbolon::office
