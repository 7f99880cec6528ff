#include "identity/canonical/latin_name.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "identity/canonical/latin_tables.h"
#include "identity/canonical/plain.h"

namespace symbolon::identity {
namespace {

bool IsOneOf(char32_t c, std::u32string_view set) {
  return set.find(c) != std::u32string_view::npos;
}

bool IsApostrophe(char32_t c) {
  return IsOneOf(c,
                 U"\u0027\u0060\u00B4\u02B9\u02BB\u02BC\u02BD\u02BE\u02BF\u02C8\u055A\u2018\u2019\u201B\u2032"
                 U"\uA78C\uFF07");
}

// White space, hyphens, dashes and commas separate the components of a name.
bool SeparatesComponents(char32_t c) {
  return IsWhiteSpace(c) || (c >= 0x2010 && c <= 0x2015) ||
         IsOneOf(c, U"\u002D\u058A\u05BE\u1806\u2212\uFE58\uFE63\uFF0D") ||
         IsOneOf(c, U"\u002C\u060C\u3001\uFF0C");
}

bool IsAsciiUpper(char32_t c) {
  return c >= U'A' && c <= U'Z';
}

// Writes one name letter by letter. Keeps the pieces in a list because a shadda repeats the piece before it.
class Transliterator {
 public:
  Transliterator(std::u32string text, std::string_view lang) : text_(std::move(text)), lang_(lang) {}

  Canonical<Bytes> Run() {
    for (size_t i = 0; i < text_.size(); ++i) {
      if (const auto refused = Step(text_[i], i + 1 < text_.size() ? text_[i + 1] : U' ')) return *refused;
    }
    Bytes out;
    for (const Bytes& piece : pieces_) {
      if (piece == "<" && (out.empty() || out.back() == '<')) continue;
      out += piece;
    }
    if (!out.empty() && out.back() == '<') out.pop_back();
    if (out.size() > kMaxLatinNameBytes) return RejectCode::kTooLong;
    return out;
  }

 private:
  using Refused = std::optional<RejectCode>;

  Refused Write(std::string_view piece) {
    pieces_.emplace_back(piece);
    component_start_ = piece == "<";
    return std::nullopt;
  }

  // The order of these tests is part of the canonical form.
  Refused Step(char32_t c, char32_t next) {
    if (IsAsciiUpper(c)) return Write(std::string(1, static_cast<char>(c)));
    if (SeparatesComponents(c)) return Write("<");
    if (IsApostrophe(c) || IsJoiner(c) || IsInvisible(c)) return std::nullopt;
    if (const auto piece = LatinLetter(c)) return Write(*piece);
    if (component_start_) {
      if (const auto piece = CyrillicFirstLetter(c, lang_)) return Write(*piece);
    }
    if (const auto piece = CyrillicLetter(c, lang_)) return Write(*piece);
    if (c == kTehMarbuta) return Write(IsLetter(next) || IsMark(next) ? "XTA" : "XAH");
    if (c == kShadda) return pieces_.empty() ? std::nullopt : Write(Bytes(pieces_.back()));
    if (const auto piece = ArabicLetter(c)) return Write(*piece);
    if (IsArabicNotEncoded(c)) return std::nullopt;
    if (IsNumber(c)) return RejectCode::kDigitInName;
    if (IsPunctuationOrSymbol(c)) return std::nullopt;
    if (IsNonspacingMark(c) && !pieces_.empty() && pieces_.back() != "<") return std::nullopt;
    return WriteBaseLetters(c);
  }

  // Writes a letter with marks as its base letters.
  Refused WriteBaseLetters(char32_t c) {
    Bytes piece;
    for (const char32_t base : Nfd(std::u32string(1, c))) {
      if (IsMark(base)) continue;
      if (IsAsciiUpper(base)) {
        piece.push_back(static_cast<char>(base));
        continue;
      }
      auto written = LatinLetter(base);
      if (!written) written = CyrillicLetter(base, lang_);
      if (!written) return RejectCode::kUntransliterable;
      piece += *written;
    }
    if (piece.empty()) return RejectCode::kUntransliterable;
    return Write(piece);
  }

  const std::u32string text_;
  const std::string_view lang_;
  std::vector<Bytes> pieces_;
  bool component_start_ = true;
};

Canonical<Bytes> Transliterate(const std::u32string& text, std::string_view lang) {
  std::u32string kept;
  // This must come before NFKC, which would turn U+00B4 into a space and a mark.
  for (const char32_t c : text) {
    if (!IsApostrophe(c) && !IsJoiner(c)) kept.push_back(c);
  }
  return Transliterator(Nfc(ToUpper(Nfkc(kept))), lang).Run();
}

// What Transliterate() makes of one character.
struct Spelling {
  enum Kind : uint16_t { kByNeighbours = 1, kAlways, kByLanguage, kAtEndOfWord, kUntransliterable };
  Kind kind;
  uint16_t size;
  char letters[4];
};

Spelling SpellingOf(char32_t c) {
  constexpr Spelling kNone{Spelling::kByNeighbours, 0, {}};
  const auto stands_alone = [](char32_t one) {
    const QuickCheck check = QuickCheckOf(one);
    return check.is_nfkc && check.combining_class == 0 && !IsMark(one);
  };
  const std::u32string upper = ToUpper({c});
  if (!IsApostrophe(c) && !(stands_alone(c) && std::all_of(upper.begin(), upper.end(), stands_alone)))
    return kNone;
  // Between letters, a separator shows.
  const Canonical<Bytes> written =
      c == kTehMarbuta ? Transliterate({c}, {}) : Transliterate({U'A', c, U'A'}, {});
  if (!written.ok()) {
    // A mark could make it a letter that the tables have.
    const bool is_final = written.reject() == RejectCode::kUntransliterable && IsInert(c) && upper[0] == c;
    return is_final ? Spelling{Spelling::kUntransliterable, 0, {}} : kNone;
  }
  const ByteView letters =
      c == kTehMarbuta ? ByteView(*written) : ByteView(*written).substr(1, written->size() - 2);
  const bool is_cyrillic = upper[0] >= 0x400 && upper[0] < 0x530;
  Spelling spelling{c == kTehMarbuta ? Spelling::kAtEndOfWord
                    : is_cyrillic    ? Spelling::kByLanguage
                                     : Spelling::kAlways,
                    0,
                    {}};
  spelling.size = static_cast<uint16_t>(letters.copy(spelling.letters, sizeof spelling.letters));
  return spelling.size == letters.size() ? spelling : kNone;
}

// The same as Transliterate() for plain text. Nothing if one of its characters depends on more than itself.
std::optional<Canonical<Bytes>> Spell(ByteView text, std::string_view lang) {
  char out[kMaxTextBytes * sizeof(Spelling::letters)];
  size_t size = 0;
  while (!text.empty()) {
    const Spelling spelling = Remembered<SpellingOf>(TakeCharacter(text));
    if (spelling.kind != Spelling::kAlways) {
      if (spelling.kind == Spelling::kUntransliterable) return RejectCode::kUntransliterable;
      const bool holds = (spelling.kind == Spelling::kByLanguage && lang.empty()) ||
                         (spelling.kind == Spelling::kAtEndOfWord && (text.empty() || text[0] == ' '));
      if (!holds) return std::nullopt;
    }
    if (spelling.letters[0] == '<' && (size == 0 || out[size - 1] == '<')) continue;
    std::memcpy(out + size, spelling.letters, sizeof spelling.letters);
    size += spelling.size;
  }
  if (size > 0 && out[size - 1] == '<') --size;
  if (size > kMaxLatinNameBytes) return RejectCode::kTooLong;
  return Bytes(out, size);
}

}  // namespace

Canonical<Bytes> CanonicalLatinName(ByteView value, std::string_view lang) {
  if (IsPlainText(value)) {
    if (std::optional<Canonical<Bytes>> name = Spell(value, lang)) return *std::move(name);
  }
  const Canonical<std::u32string> text = CanonicalTextPoints(value);
  if (!text.ok()) return text.reject();
  return Transliterate(*text, lang);
}

Canonical<PersonName> CanonicalPersonName(ByteView family, ByteView given, std::string_view lang) {
  const Canonical<Bytes> f = CanonicalLatinName(family, lang);
  if (!f.ok()) return f.reject();
  const Canonical<Bytes> g = CanonicalLatinName(given, lang);
  if (!g.ok()) return g.reject();
  if (f->empty() && g->empty()) return RejectCode::kNoName;
  if (f->empty()) return PersonName{*g, {}};
  return PersonName{*f, *g};
}

std::vector<Bytes> NameComponents(ByteView family_latin, ByteView given_latin) {
  std::vector<Bytes> components;
  for (ByteView name : {family_latin, given_latin}) {
    while (!name.empty()) {
      const size_t end = std::min(name.find('<'), name.size());
      if (end > 0) components.emplace_back(name.substr(0, end));
      name.remove_prefix(std::min(end + 1, name.size()));
    }
  }
  return components;
}

Bytes SortedName(std::vector<Bytes> components) {
  std::sort(components.begin(), components.end());
  Bytes out;
  for (const Bytes& component : components) {
    if (!out.empty()) out.push_back('<');
    out += component;
  }
  return out;
}

}  // namespace symbolon::identity
