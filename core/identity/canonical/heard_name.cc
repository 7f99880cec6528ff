#include "identity/canonical/heard_name.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "identity/canonical/latin_name.h"

namespace symbolon::identity {
namespace {

constexpr std::string_view kHeardVowels = "AEIOUY";
constexpr std::string_view kNoHeardVowel = "BCDFGHJKLMNPQRSTVWXZ<";  // '<' is the start or the end of a word

// Arabic articles and words for "son" and "daughter": one register has them, and another one does not.
constexpr std::string_view kUnheardWords[] = {"AL",  "EL",  "UL",  "AD",   "AR",    "AS",   "AT",
                                              "AZ",  "ED",  "ER",  "ES",   "EZ",    "UD",   "UR",
                                              "BIN", "BEN", "IBN", "BINT", "ABDUR", "ABDER"};

// `letters` become `heard` where they stand between one of `after` and one of `before`. An empty set is any
// place.
struct Sound {
  std::string_view letters;
  std::string_view after;
  std::string_view before;
  std::string_view heard;
};

constexpr Sound kSounds[] = {
    {"TR", "<", "", "C"},                  // Vietnamese: Trinh, Chinh
    {"OU", "<AEIOUY", kHeardVowels, "W"},  // French: Ouali, Wali
    {"J", "BFLPRSVW", kHeardVowels, "Y"},  // German and Slavic: Ljudmila, Lyudmila
    {"J", kHeardVowels, "<", "Y"},         // Andrej, Andrey
    {"D", "", "CJSZ", ""},                 // Djamal, Jamal
    {"T", "", "CJSZ", ""},                 // Tchekhov, Chekhov
    {"G", "N", "", ""},                    // Phuong, Phuon
    {"D", "NR", "<", ""},                  // French: Bernard, Bernar
    {"T", "NR", "<", ""},                  // Laurent, Lauren
    {"W", "", kNoHeardVowel, "U"},         // Kyaw, Kyau
    {"F", "", kNoHeardVowel, ""},          // Ivanoff, Ivanov, Ivanow
    {"V", "", kNoHeardVowel, ""},
    {"R", "", kNoHeardVowel, ""},  // Thai: Siriporn, Siriphon
};

bool IsHeardIn(char c, std::string_view set) {
  return set.find(c) != std::string_view::npos;
}

Bytes Hear(const Bytes& word, const Sound& sound) {
  Bytes out;
  for (size_t i = 0; i < word.size();) {
    const size_t end = i + sound.letters.size();
    const char previous = i == 0 ? '<' : word[i - 1];
    const char next = end < word.size() ? word[end] : '<';
    if (word.compare(i, sound.letters.size(), sound.letters) == 0 &&
        (sound.after.empty() || IsHeardIn(previous, sound.after)) &&
        (sound.before.empty() || IsHeardIn(next, sound.before))) {
      out += sound.heard;
      i = end;
    } else {
      out.push_back(word[i++]);
    }
  }
  return out;
}

// One letter for all consonants that take each other's place. '-' for vowels and H.
char ConsonantClass(char c) {
  if (IsHeardIn(c, "BFPVW")) return 'B';
  if (IsHeardIn(c, "CGJKQSXZ")) return 'K';
  if (IsHeardIn(c, "DT")) return 'T';
  return IsHeardIn(c, "LMNR") ? c : '-';
}

Bytes HeardWord(Bytes word) {
  word.erase(std::unique(word.begin(), word.end()), word.end());
  for (const Sound& sound : kSounds) word = Hear(word, sound);
  Bytes out;
  char previous = '-';
  for (const char c : word) {
    const char consonant = ConsonantClass(c);
    if (consonant != '-' && consonant != previous) out.push_back(consonant);
    previous = consonant;
  }
  // In short words the vowels say more than the consonants.
  if (out.size() < 3) out.push_back(word.find_first_of("OU") == Bytes::npos ? 'A' : 'O');
  return out;
}

// Al-Hassan and Hassan, Abdulrahman and Abd al-Rahman are the same names.
Bytes WithoutPrefix(Bytes word) {
  if (word == "MD" || word == "MOHD") return "MOHAMMED";
  if (word.size() > 4 && IsHeardIn(word[0], "AEU") && word[1] == 'L' && word[2] != 'L' &&
      IsHeardIn(word[2], kNoHeardVowel)) {
    word.erase(0, 2);
  }
  if (word.starts_with("ABD")) {
    word.erase(0, std::min(word.find_first_not_of(kHeardVowels, 3), word.size()));
    if (word.starts_with('L') && !word.starts_with("LL")) word.erase(0, 1);
  }
  return word;
}

std::vector<Bytes> HeardWords(ByteView family, ByteView given) {
  std::vector<Bytes> all = NameComponents(family, given);
  std::vector<Bytes> heard;
  for (const Bytes& word : all) {
    if (std::find(std::begin(kUnheardWords), std::end(kUnheardWords), word) != std::end(kUnheardWords))
      continue;
    Bytes rest = WithoutPrefix(word);
    if (!rest.empty()) heard.push_back(std::move(rest));
  }
  return heard.empty() ? all : heard;
}

// How the register may have written a name: `by` for each of `letters`. The likeliest ways come first.
struct OtherSpelling {
  std::string_view letters;
  std::string_view by;
};

constexpr OtherSpelling kOtherSpellings[] = {
    {"", ""},      // as it is heard
    {"JW", ""},    // Jelena, Elena
    {"H", "J"},    // Alehandro, Alejandro
    {"JWY", "J"},  // Riyad, Rijad
    {"YZ", "D"},   // Zung, Dung
    {"DT", "S"},   // Othman, Osman
};

Bytes HeardAs(std::vector<Bytes> words, const OtherSpelling& spelling) {
  for (Bytes& word : words) {
    Bytes written;
    for (const char c : word) {
      written += IsHeardIn(c, spelling.letters) ? spelling.by : std::string_view(&c, 1);
    }
    word = HeardWord(std::move(written));
  }
  return SortedName(std::move(words));
}

}  // namespace

Bytes HeardName(ByteView family_latin, ByteView given_latin) {
  return HeardAs(HeardWords(family_latin, given_latin), kOtherSpellings[0]);
}

std::vector<Bytes> HeardNameVariants(ByteView family_latin, ByteView given_latin) {
  const std::vector<Bytes> words = HeardWords(family_latin, given_latin);
  std::vector<Bytes> variants;
  for (const OtherSpelling& spelling : kOtherSpellings) {
    Bytes variant = HeardAs(words, spelling);
    if (std::find(variants.begin(), variants.end(), variant) == variants.end())
      variants.push_back(std::move(variant));
  }
  return variants;
}

}  // namespace symbolon::identity
