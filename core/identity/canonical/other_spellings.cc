#include "identity/canonical/other_spellings.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <unicode/regex.h>
#include <unicode/translit.h>
#include <unicode/uscript.h>

#include <algorithm>
#include <memory>

#include "identity/canonical/certificate_lines.h"
#include "identity/canonical/folded_name.h"
#include "identity/canonical/latin_name.h"
#include "identity/canonical/name_titles.h"
#include "identity/canonical/unicode.h"

namespace symbolon::identity {
namespace {

// Replaces every match of an ICU regular expression in one word. The rarer a change is, the later it is asked for.
struct Respelling {
  int rarity;
  const char* pattern;
  const char* replacement;
};

// Tags have OE, UE, AE and AA for letters that people type as O, U and A. Not every A is tried: Michal is not Michael, nor Jan Jaan.
constexpr Respelling kLostAccents[] = {
    {2, "(?<![AEIOU])(?!ON$|OVA?$)[OU](?=[^AEIOU])", "$0E"},              // Öztürk
    {3, "^[^AEIOU]*[OU](?=[^AEIOU])", "$0E"},                             // Özdoğan
    {4, "(?<![AEIOU])(?!ON$|OVA?$)[OU](?=[^AEIOU][^OU]*$)", "$0E"},       // Holmström
    {1, "[OU]E[^AEIOU]+U$", "$0E"},                                       // Ülkü
    {1, "^(A(?=[BKS]|NG)|HA(?=K)|(P|ST)A(?=H?L)|MA(?=NS|RTEN))", "$0A"},  // Åsa, Håkan
    {4, "^[^AEIOU]*A(?=[^AEOU])", "$0E"},                                 // Schäfer
    {2, "(?<=AE.{1,12})A(?![AE])", "AE"},                                 // Mäkelä
};
// The languages with such accents hardly have these letters. Leaving their words alone saves quota.
constexpr char kWithoutSuchAccents[] = "[KPSZ]H|OO|OU|EE";

constexpr Respelling kLostHyphens[] = {
    {2, "^(ABD[EU][LR]|ABU|[AE]L|BEN|ANN[AE]?|HANS|JEAN|KARL|MARI[AE]|MARY)(?=[A-Z]{4})", "$0<"},
};
// Korean and Chinese given names have two syllables, after a family name of one.
constexpr char kOneSyllable[] = "^[^AEIOU<]*[AEIOU]+[^AEIOU<]*$";
constexpr Respelling kLostSyllableHyphens[] = {
    {1, "^([^AEIOU<]*[AEIOU]+(?:NG|[KLMNP])?)([^AEIOU<]+[AEIOU]+[^AEIOU<]*)$", "$1<$2"},  // Min-ji
    {2, "^([^AEIOU<]*[AEIOU]+(?:NG|[KLMNP])?)((?:EU|A)[^AEIOU<]*)$", "$1<$2"},            // Ji-eun, Min-ah
    {3, "^([^AEIOU<]*[AEIOU]+(?:NG|[KLMNP]))([IOU]+[^AEIOU<]*)$", "$1<$2"},               // Sung-il
};

// What looks the same on paper, in NFKC. The register may have the irregular form too, which is rarer.
constexpr Respelling kSameOnPaper[] = {
    // Thai and Lao: the place of a tone mark beside sara am or an upper vowel, and two sara e for sara ae.
    {1, R"(([\u0E4D\u0ECD][\u0E32\u0EB2]?)([\u0E48-\u0E4B\u0EC8-\u0ECB]))", "$2$1"},
    {1, R"(([\u0E48-\u0E4C\u0EC8-\u0ECC])([\u0E31\u0E34-\u0E37\u0EB1\u0EB4-\u0EB7]))", "$2$1"},
    {3, R"(([\u0E48-\u0E4B\u0EC8-\u0ECB])([\u0E4D\u0ECD]))", "$2$1"},
    {1, "เเ", "แ"},
    {3, "แ", "เเ"},
    {1, "ເເ", "ແ"},
    {3, "ແ", "ເເ"},
    // Arabic: the forms of heh on an Urdu keyboard, and a final heh for teh marbuta.
    {1, R"([\u06BE\u06C1\u06D5])", "\u0647"},
    {1, R"([\u0647\u06C3](?=\p{M}*\b))", "\u0629"},
    {2, R"(\u0629)", "\u0647"},
    {4, R"(\u0647)", "\u06C1"},
    // Bengali, Devanagari and Burmese: a colon for the visarga, and letters that are put together from two keys.
    {1, R"((?<=\p{Bengali})[:.])", "\u0983"},
    {1, R"((?<=\p{Devanagari}):)", "\u0903"},
    {1, R"((?<=\p{Myanmar}):)", "\u1038"},
    {2, R"([\u0903\u0983])", ":"},
    {1, R"(\u0985\u09BE)", "\u0986"},
    {3, R"(\u0986)", "\u0985\u09BE"},
    {1, R"(\u09A4\u09CD(\u200D|$))", "\u09CE"},
    {1, R"(\u0905\u093E)", "\u0906"},
    {1, R"(\u093E\u0947)", "\u094B"},
    {1, R"(\u1040)", "\u101D"},
    // Ukrainian on a Russian keyboard has a Latin i.
    {1, R"((?<=\p{Cyrillic})[Ii]|[Ii](?=\p{Cyrillic}))", "\u0406"},
};

Bytes WithMatchesReplaced(const Bytes& text, const char* pattern, const char* replacement) {
  UErrorCode status = U_ZERO_ERROR;
  const icu::UnicodeString input = icu::UnicodeString::fromUTF8(text);
  icu::RegexMatcher matcher(icu::UnicodeString::fromUTF8(pattern), input, 0, status);
  Bytes out;
  matcher.replaceAll(icu::UnicodeString::fromUTF8(replacement), status).toUTF8String(out);
  return U_SUCCESS(status) != 0 ? out : text;
}

bool HasMatch(const Bytes& text, const char* pattern) {
  return WithMatchesReplaced(text, pattern, "") != text;
}

// A guess at several names has a tab after each.
struct NameGuess {
  int rarity = 0;
  Bytes text{};
};
using NameGuesses = std::vector<NameGuess>;

// Every step keeps only a few guesses, so that the work grows with the length of a name and not with its combinations.
NameGuesses Likeliest(NameGuesses all) {
  std::ranges::stable_sort(all, {}, &NameGuess::rarity);
  NameGuesses kept;
  for (NameGuess& guess : all) {
    if (kept.size() < 2 * kMaxFurtherQuestions && std::ranges::count(kept, guess.text, &NameGuess::text) == 0)
      kept.push_back(std::move(guess));
  }
  return kept;
}

NameGuesses Respelled(NameGuesses guesses, std::span<const Respelling> rules) {
  for (const Respelling& rule : rules) {
    for (const auto& [rarity, text] : NameGuesses(guesses))
      guesses.push_back({rarity + rule.rarity, WithMatchesReplaced(text, rule.pattern, rule.replacement)});
    guesses = Likeliest(std::move(guesses));
  }
  return guesses;
}

NameGuesses EachWithEach(const NameGuesses& heads, const NameGuesses& tails, const char* end) {
  NameGuesses all;
  for (const NameGuess& head : heads) {
    for (const NameGuess& tail : tails)
      all.push_back({head.rarity + tail.rarity, head.text + tail.text + end});
  }
  return Likeliest(std::move(all));
}

Record WithGuess(Record person, const std::vector<std::string>& names, const Bytes& guess) {
  const std::vector<Bytes> texts = absl::StrSplit(guess, '\t');
  for (size_t i = 0; i < names.size(); ++i) {
    const Canonical<Bytes> value = names[i].ends_with("_latin")
                                       ? CanonicalLatinName(absl::StrReplaceAll(texts[i], {{"<", " "}}))
                                       : Canonical<Bytes>(texts[i]);
    if (value.ok() && !value->empty()) person.values[FindSlot(*person.type, names[i])->number] = *value;
  }
  return person;
}

// A tag has the family name first. A paper may have it last, and does not show where it begins.
NameGuesses GuessesAtPaper(ByteView family, ByteView given) {
  const auto words_of = [](ByteView name) -> std::vector<Bytes> {
    const Canonical<std::u32string> text = DecodeUtf8(name);
    return absl::StrSplit(text.ok() ? EncodeUtf8(Nfkc(*text)) : "", absl::ByAnyChar(" <"), absl::SkipEmpty());
  };
  std::vector<NameGuesses> words;
  for (const Bytes& word : words_of(Bytes(family) + " " + Bytes(given)))
    words.push_back(Respelled({{0, word}}, kSameOnPaper));
  // If both names were typed, the first given name stays one: George Thomas is not Thomas George.
  const size_t turns = std::clamp<size_t>(words_of(given.empty() ? family : given).size(), 1, 5);
  NameGuesses all;
  for (size_t turn = 0; turn < turns && !words.empty(); ++turn) {
    NameGuesses name = {{static_cast<int>(turn), ""}};
    for (const NameGuesses& word : words) name = EachWithEach(name, word, "");
    all.insert(all.end(), name.begin(), name.end());
    std::rotate(words.begin(), words.end() - 1, words.end());
  }
  return all;
}

std::vector<Record> RespelledPapers(const Record& paper) {
  Record nameless = paper;
  for (const Slot& slot : paper.type->slots) {
    if (HoldsName(slot)) nameless.values[slot.number].reset();
  }
  std::vector<std::string> families = CertificateLines(*paper.type);
  std::erase_if(families, [](const std::string& line) { return !line.ends_with("family_name"); });
  std::vector<Record> papers;
  for (const char* const ending : {"", "_latin"}) {
    NameGuesses guesses(1);
    for (const std::string& family : families) {
      const std::string given = absl::StrReplaceAll(family, {{"family", "given"}});
      guesses =
          EachWithEach(guesses, GuessesAtPaper(paper.Get(family + ending), paper.Get(given + ending)), "\t");
    }
    for (const NameGuess& guess : guesses) papers.push_back(WithGuess(nameless, families, guess.text));
  }
  return papers;
}

std::vector<std::string> LatinNamesAsked(const LookupProfile& profile, const Record& person) {
  std::vector<std::string> names;
  const auto fields = LookupFields(profile, [&](std::string_view name) {
    if (name.ends_with("_latin") && !person.Get(name).empty() && std::ranges::count(names, name) == 0)
      names.emplace_back(name);
    return person.Get(name);
  });
  return fields ? names : std::vector<std::string>();
}

Bytes NameAsTyped(const Record& person, const std::string& latin_name) {
  return Bytes(person.Get(latin_name.substr(0, latin_name.rfind('_'))));
}

// `system` is a language of Doc 9303, or one of ICU's transforms. Gives nothing if that cannot write the name.
Bytes Romanised(const Bytes& name, const char* system) {
  Bytes written = name;
  if (ByteView(system).size() > 2 && !std::ranges::all_of(name, absl::ascii_isascii)) {
    UErrorCode status = U_ZERO_ERROR;
    const std::unique_ptr<icu::Transliterator> transform(
        icu::Transliterator::createInstance(system, UTRANS_FORWARD, status));
    icu::UnicodeString text = icu::UnicodeString::fromUTF8(name);
    if (transform) transform->transliterate(text);
    text.toUTF8String(written.erase());
  }
  const Canonical<Bytes> latin = CanonicalLatinName(written, system);
  return latin.ok() ? *latin : "";
}

NameGuesses GuessesAtLatinName(const LookupProfile& profile, const Record& person, const std::string& name) {
  const Bytes latin(person.Get(name));
  // A profile that sorts or drops components would take a divided Minji for Ji-min, or for Min-seo.
  const bool may_divide = std::ranges::count(profile.fields, name) > 0;
  const bool has_syllables =
      name == "given_name_latin" && HasMatch(Bytes(person.Get("family_name_latin")), kOneSyllable);
  NameGuesses guesses(1);
  for (const Bytes& word : NameComponents(latin, {})) {
    NameGuesses forms = {{0, word}};
    if (may_divide) forms = Respelled(forms, kLostHyphens);
    if (may_divide && has_syllables) forms = Respelled(forms, kLostSyllableHyphens);
    if (!HasMatch(word, kWithoutSuchAccents)) forms = Respelled(forms, kLostAccents);
    guesses = EachWithEach(guesses, forms, "<");
  }
  if (latin.find('<') != Bytes::npos) guesses.push_back({2, absl::StrReplaceAll(latin, {{"<", ""}})});
  return guesses;
}

std::vector<Record> RespelledPeople(const LookupProfile& profile, const Record& person) {
  const std::vector<std::string> names = LatinNamesAsked(profile, person);
  std::vector<Record> people;
  for (const char* const system :
       {"Latin-ASCII", "uk", "Russian-Latin/BGN", "be", "bg", "sr", "Serbian-Latin/BGN", "mk"}) {
    Bytes guess;
    for (const std::string& name : names) guess += Romanised(NameAsTyped(person, name), system) + '\t';
    people.push_back(WithGuess(person, names, guess));
  }
  if (!TransliteratedNames(profile, person).empty()) return people;
  NameGuesses guesses(1);
  for (const std::string& name : names)
    guesses = EachWithEach(guesses, GuessesAtLatinName(profile, person, name), "\t");
  for (const NameGuess& guess : guesses) people.push_back(WithGuess(person, names, guess.text));
  return people;
}

Record WithPlainNames(Record person) {
  for (const Slot& slot : person.type->slots) {
    std::optional<Bytes>& name = person.values[slot.number];
    if (!name || !HoldsName(slot)) continue;
    const bool is_latin = slot.type == ValueType::kLatinName;
    const Bytes plain(WithoutTitles(is_latin ? absl::StrReplaceAll(*name, {{"<", " "}}) : *name));
    if (!plain.empty()) name = is_latin ? absl::StrReplaceAll(plain, {{" ", "<"}}) : plain;
  }
  return person;
}

}  // namespace

std::vector<Bytes> FurtherQuestions(const LookupProfile& profile, const Record& person) {
  const Record plain = WithPlainNames(person);
  std::vector<Record> others;
  if (profile.name != "heard")  // It has its own spellings.
    others = profile.is_certificate() ? RespelledPapers(plain) : RespelledPeople(profile, plain);
  others.insert(others.begin(), plain);
  const std::vector<Bytes> asked = LookupQuestions(profile, person);
  // A spelling may have several questions. The first of each goes before the second of any.
  NameGuesses questions;
  for (const Record& other : others) {
    int turn = 0;
    for (Bytes& question : LookupQuestions(profile, other)) {
      if (std::ranges::count(asked, question) == 0) questions.push_back({turn++, std::move(question)});
    }
  }
  std::vector<Bytes> further;
  for (NameGuess& question : Likeliest(std::move(questions))) {
    if (further.size() < kMaxFurtherQuestions) further.push_back(std::move(question.text));
  }
  return further;
}

Bytes TransliteratedNames(const LookupProfile& profile, const Record& person) {
  std::vector<Bytes> latin;
  std::set<int> scripts = {USCRIPT_LATIN};
  for (const std::string& name : LatinNamesAsked(profile, person)) {
    latin.emplace_back(person.Get(name));
    scripts.merge(ScriptsOf(NameAsTyped(person, name)));
  }
  return scripts.size() > 1 ? absl::StrReplaceAll(absl::StrJoin(latin, ", "), {{"<", " "}}) : "";
}

}  // namespace symbolon::identity
