#include "tables/text/odd_names.h"

#include <absl/container/flat_hash_set.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "identity/canonical/plain.h"
#include "identity/canonical/unicode.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

constexpr std::string_view kOddSigns = "*/\\|[]{}<>+=~^%$#@&;:!?_";
// Keyboards lack the letters for the clicks of southern Africa, so registers write these signs.
constexpr std::string_view kClickSigns = "!/|#=";

// These two lists have the languages of vocabulary.cc, in its order. Each word for a relative is a single one.
constexpr std::string_view kRelatives =
    "father,fathers,mother,mothers,parent,parents,husband,wife,spouse,père,mère,époux,épouse,mari,conjoint,"
    "conjointe,padre,madre,padres,esposo,esposa,marido,cónyuge,progenitor,pai,mãe,pais,cônjuge,genitor,"
    "genitora,أب,الأب,أم,الأم,والد,الوالد,والدة,الوالدة,الوالدين,الأبوين,زوج,الزوج,زوجة,الزوجة,บิดา,มารดา,พ่อ,"
    "แม่,สามี,ภรรยา,คู่สมรส,পিতা,পিতার,মাতা,মাতার,বাবা,বাবার,মা,মায়ের,স্বামী,স্ত্রী,cha,bố,mẹ,chồng,vợ,ama,ina,"
    "tatay,nanay,magulang,asawa,baba,mama,mzazi,wazazi,mume,mke,ayah,bapak,ibu,suami,istri,vater,mutter,"
    "eltern,ehemann,ehefrau,genitore,genitori,marito,moglie,coniuge,отец,отце,мать,матери,родители,муж,жена,"
    "babası,anne,annesi,पिता,माता,पति,पत्नी,父,母,配偶";
// These add to the vocabulary's words for "none". More words in that row would change the mappings that jobs propose.
constexpr std::string_view kMoreWordsForUnknown =
    "unk,unnamed,unidentified,undisclosed,unspecified,not named,not listed,not "
    "available,inconnus,inconnues,non désigné,non désignée,non déclarée,desconocidos,ignorada,no conocido,no "
    "conocida,no identificado,no identificada,incógnita,incógnitos,desconhecidos,não declarada,مجهولة,غير "
    "معروفة,غير معلوم,ไม่ระบุ,không xác định,không biết,di alam,hindi kilala,di "
    "kilala,hajulikani,hawajulikani,asiyejulikana,tidak "
    "dikenal,unbekannt,unbekannter,unbekannte,ignoto,ignota,ignoti,sconosciuto,sconosciuta,неизвестен,"
    "неизвестна,неизвестны,неизвестно,неизвестный,неизвестная,не установлен,не установлена,не указан,не "
    "указана,нет сведений,нет данных,غير متوفر,غير متوفرة,nieznany,nieznana,nieznane,brak "
    "danych,bilinmiyor,bilinmeyen,belirsiz,meçhul,onbekend,ismeretlen,neznámý,neznámá,neznámo,nezjištěno,"
    "nezistené,necunoscut,necunoscută,nepoznat,nepoznata,nepoznato,okänd,ukjent,ukendt,tuntematon,άγνωστος,"
    "άγνωστη,невідомо,прочерк,сведений нет,данных нет,withheld,declined,अज्ञात,不详,不詳,不明,未知";

// Any byte beyond ASCII counts, because it is a letter or an apostrophe far more often than not.
bool BelongsToWord(char c) {
  return absl::ascii_isalpha(c) || c == '\'' || !absl::ascii_isascii(c);
}

// Whether the sign at this position is a part of the name's spelling.
bool IsSpelling(std::string_view text, size_t at) {
  const char sign = text[at];
  const size_t end = text.find_first_not_of(sign, at);
  const bool follows_word = at > 0 && BelongsToWord(text[at - 1]);
  // Malaysia registers "Ali @ Abu", and Mohawk marks a long vowel with a colon.
  if (sign == '@') return at > 0 && text.substr(at - 1).starts_with(" @ ");
  if (end == std::string_view::npos || !BelongsToWord(text[end])) return false;
  if (sign == ':') return follows_word;
  if (!kClickSigns.contains(sign) || end - at > 2) return false;
  const bool is_doubled = end - at == 2 || (at > 0 && text[at - 1] == sign);
  // One slash within a word divides two names, except in "N/uu", "Ju/'hoan", "s/o" and "A/L".
  const bool begins_word = !follows_word || at == 1 || !BelongsToWord(text[at - 2]);
  return sign == '!' || is_doubled || begins_word || text[end] == '\'';
}

// Returns a capital without accents, a space for any sign, or 0 for what is left out.
char32_t PlainLetter(char32_t c) {
  const bool is_mark = identity::IsMark(c);
  if (is_mark && identity::IsLatinOrCommon(c)) return 0;
  if (!is_mark && !identity::IsLetter(c)) return U' ';
  const std::u32string folded = *identity::DecodeUtf8(Folded(identity::EncodeUtf8({c})));
  return folded.empty() ? 0 : folded.front();
}

// Folded() is too slow for every name of a large table. The result has a space before and after each word.
std::u32string PlainWords(std::string_view text) {
  std::u32string words = U" ";
  words.reserve(text.size() + 2);
  while (!text.empty()) {
    const char32_t c = identity::Remembered<PlainLetter>(identity::TakeCharacter(text));
    if (c != 0 && (c != U' ' || words.back() != U' ')) words += c;
  }
  if (words.back() != U' ') words += U' ';
  return words;
}

// Thai and Chinese are written without spaces, so their words may stand anywhere.
bool IsWrittenWithoutSpaces(char32_t c) {
  return (c >= 0x0E00 && c < 0x0E80) || (c >= 0x4E00 && c < 0xA000);
}

// Returns what PlainWords() of a text contains if the text has this phrase.
std::u32string SoughtFor(std::string_view phrase) {
  const std::u32string words = PlainWords(identity::EncodeUtf8(identity::Nfc(*identity::DecodeUtf8(phrase))));
  return IsWrittenWithoutSpaces(words[1]) ? words.substr(1, words.size() - 2) : words;
}

bool HasAny(std::u32string_view words, const std::vector<std::u32string>& phrases) {
  return std::ranges::any_of(
      phrases, [&](const std::u32string& one) { return words.find(one) != std::u32string_view::npos; });
}

// The result includes the space before the word.
std::u32string_view FirstWordOf(std::u32string_view words) {
  return words.substr(0, words.find(U' ', 1));
}

class KinWords {
 public:
  KinWords() {
    for (const auto word : absl::StrSplit(std::string(kRelatives), ',')) {
      std::u32string sought = SoughtFor({word.data(), word.size()});
      if (sought.starts_with(U' ')) {
        relatives_.insert(std::move(sought));
      } else {
        relatives_without_spaces_.push_back(std::move(sought));
      }
    }
    for (const auto phrase : absl::StrSplit(std::string(kMoreWordsForUnknown), ','))
      unknown_.push_back(SoughtFor({phrase.data(), phrase.size()}));
    for (const Words& row : CellWords()) {
      if (row.meaning != "none") continue;
      for (const std::string& phrase : row.words) unknown_.push_back(SoughtFor(phrase));
    }
    for (const auto phrase : absl::StrSplit(std::string(kMoreWordsForUnknown), ',')) {
      whole_.insert(PlainWords({phrase.data(), phrase.size()}));
      whole_in_ascii_.insert(absl::AsciiStrToUpper(phrase));
    }
    // Short words for "none", such as Na and Nil, are also names.
    constexpr size_t kShortestWord = sizeof " IGNOTO " - 1;
    for (const std::u32string& phrase : unknown_) {
      if (phrase.size() >= kShortestWord || phrase == U" UNK ")
        unknown_by_first_word_.emplace(FirstWordOf(phrase), phrase);
    }
  }

  // Both take the result of PlainWords().
  bool HasRelative(std::u32string_view words) const {
    for (size_t at = 0, end = 0; at + 1 < words.size(); at = end) {
      end = words.find(U' ', at + 1);
      const std::u32string_view word = words.substr(at, end - at + 1);
      if (IsWrittenWithoutSpaces(word[1]) ? HasAny(word, relatives_without_spaces_)
                                          : relatives_.contains(word))
        return true;
    }
    return false;
  }
  bool HasUnknown(std::u32string_view words) const { return HasAny(words, unknown_); }
  // The second lookup spares most names their PlainWords().
  bool IsUnknown(std::string_view text) const {
    if (!std::ranges::all_of(text, absl::ascii_isascii)) return whole_.contains(PlainWords(text));
    return whole_in_ascii_.contains(absl::AsciiStrToUpper({text.data(), text.size()}));
  }
  // It is fast enough for every name, and finds only the phrases that are no names themselves.
  bool HasPlainUnknown(std::u32string_view words) const {
    for (; words.size() > 1; words.remove_prefix(FirstWordOf(words).size())) {
      const auto [first, end] = unknown_by_first_word_.equal_range(FirstWordOf(words));
      if (std::any_of(first, end, [&](const auto& one) { return words.starts_with(one.second); }))
        return true;
    }
    return false;
  }

 private:
  std::set<std::u32string, std::less<>> relatives_;
  std::vector<std::u32string> relatives_without_spaces_, unknown_;
  std::unordered_set<std::u32string> whole_;
  absl::flat_hash_set<std::string> whole_in_ascii_;
  std::unordered_multimap<std::u32string_view, std::u32string_view>
      unknown_by_first_word_;  // views of `unknown_`
};

const KinWords& KnownKinWords() {
  static const KinWords known;
  return known;
}

}  // namespace

bool HasSignOfNoName(std::string_view text) {
  for (size_t at = 0; at < text.size(); ++at) {
    if (absl::ascii_ispunct(text[at]) && kOddSigns.find(text[at]) != std::string_view::npos &&
        !IsSpelling(text, at))
      return true;
  }
  return false;
}

bool SaysUnknownRelative(std::string_view text) {
  if (std::ranges::all_of(text, absl::ascii_isalpha)) return false;  // It is a single word.
  const std::u32string words = PlainWords(text);
  return KnownKinWords().HasRelative(words) && KnownKinWords().HasUnknown(words);
}

bool IsWordForUnknown(std::string_view text) {
  return KnownKinWords().IsUnknown(text);
}

bool IsHalfUnknown(std::string_view text) {
  if (!text.contains(' ')) return false;
  // Within a name, "s/o" is a part of it in Singapore and Malaysia.
  const std::string start = absl::AsciiStrToLower(std::string(text.substr(0, sizeof "d/o")));
  return start == "d/o " || start == "s/o " || start == "w/o " ||
         KnownKinWords().HasPlainUnknown(PlainWords(text));
}

}  // namespace symbolon::office
