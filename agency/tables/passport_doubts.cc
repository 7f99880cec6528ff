#include "tables/passport_doubts.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <array>

#include "identity/canonical/latin_name.h"

namespace symbolon::office {
namespace {

using identity::RejectCode;

// The lists in this file are model-written. A passport's own zone overrules each of them.

// The people of these territories of ISO 3166-1 have the passports of another state.
constexpr std::string_view kTerritories =
    " ABW AIA ALA ASM ATA ATF BES BLM BMU BVT CCK COK CUW CXR CYM FLK FRO GGY GIB GLP GRL GUF GUM HKG HMD "
    "IMN IOT"
    " JEY MAC MAF MNP MSR MTQ MYT NCL NFK NIU PCN PRI PYF REU SGS SHN SJM SPM SXM TCA TKL UMI VGB VIR WLF ";
// Doc 9303-3 section 5 has these codes only for a holder's nationality or status.
constexpr std::string_view kOnlyNationalities = " GBD GBN GBO GBP GBS XXA XXB XXC XXX ";

// The number of a passport fills at most this field of its zone (Doc 9303-4 section 4.2.2).
constexpr size_t kNumberField = 9;
// These states' numbers have eight digits, so that length shows no loss.
constexpr std::string_view kStatesWithEightDigits = " CZE ISR LTU SWE ";

// Doc 9303-3 section 6 offers several forms for some of these letters, and states depart from it for the others.
constexpr std::u32string_view kLettersWithSeveralForms = U"ÄÅÆÐĐƏÑÖØŒÞÜ";
// These states write their own letters as identity::CanonicalLatinName does.
constexpr std::pair<std::string_view, std::u32string_view> kKnownSpellings[] = {
    {" AUT CHE DEU LIE ", U"ÄÖÜ"},
    {" DNK FIN NOR SWE ", U"ÄÅÆÖØÜ"},
    {" ESP MEX PHL ", U"Ñ"},
    {" VNM ", U"Đ"}};

bool IsListed(std::string_view list, ByteView word) {
  return list.find(" " + Bytes(word) + " ") != std::string_view::npos;
}

// The canonical form turns "№" and "No." into the letters NO, and "N°" into N.
bool HasSignOrForeignLetter(ByteView written) {
  const identity::Canonical<std::u32string> points = identity::CanonicalTextPoints(written);
  if (!points.ok()) return false;
  const std::u32string text = identity::ToUpper(identity::AsciiDigits(*points));
  const auto is_plain = [](char32_t c) {
    const bool is_dash = c >= U'\u2010' && c <= U'\u2015';
    const bool is_full_width = c >= U'\uFF01' && c <= U'\uFF5E';
    return c < 0x80 || is_dash || is_full_width;
  };
  const auto has = [&](const char32_t* word) { return text.find(word) != std::u32string::npos; };
  return !std::ranges::all_of(text, is_plain) ||
         std::ranges::any_of(std::array{U"NO.", U"NO:", U"NO ", U"NR.", U"NR:"}, has);
}

bool MayHaveLostZero(ByteView number, ByteView state) {
  const size_t usual = kNumberField - (IsListed(kStatesWithEightDigits, state) ? 1 : 0);
  return !number.empty() && number.size() < usual && !number.starts_with('0') &&
         std::ranges::all_of(number, absl::ascii_isdigit);
}

bool HasSeveralLatinForms(ByteView written, ByteView state) {
  const identity::Canonical<std::u32string> points = identity::CanonicalTextPoints(written);
  if (!points.ok()) return false;
  return std::ranges::any_of(identity::ToUpper(*points), [&](char32_t c) {
    const auto is_known = [&](const auto& spelling) {
      return IsListed(spelling.first, state) && spelling.second.find(c) != std::u32string_view::npos;
    };
    return !identity::IsLatinOrCommon(c) || (kLettersWithSeveralForms.find(c) != std::u32string_view::npos &&
                                             std::ranges::none_of(kKnownSpellings, is_known));
  });
}

}  // namespace

bool IssuesPassports(ByteView country) {
  return IsNationalityInPassports(country) && !IsListed(kOnlyNationalities, country);
}

bool IsNationalityInPassports(ByteView country) {
  return !IsListed(kTerritories, country);
}

bool IsStandInName(ByteView latin_name) {
  return std::ranges::any_of(identity::NameComponents(latin_name, ""),
                             [](const Bytes& word) { return IsListed(" FNU LNU NFN NLN NMN XXX ", word); });
}

// A number that is merely too long may be printed so, and must not stop the other visas of its table.
bool RulesOutPassport(RejectCode doubt, const WrittenPassport& written) {
  return doubt == RejectCode::kNotInPassports ||
         (doubt == RejectCode::kOddPassportNumber && HasSignOrForeignLetter(written.number));
}

std::vector<identity::Finding> DoubtsAboutPassport(const identity::Record& visa,
                                                   const WrittenPassport& written) {
  std::vector<identity::Finding> doubts;
  if (!IsEvisa(*visa.type) || !visa.Get("passport_mrz").empty()) return doubts;
  const auto add = [&](const char* name, RejectCode reason, bool applies) {
    if (applies && !visa.Get(name).empty()) doubts.push_back({identity::FindSlot(*visa.type, name), reason});
  };
  const ByteView state = visa.Get("passport_state"), number = visa.Get("passport_number");
  add("passport_state", RejectCode::kNotInPassports, !IssuesPassports(state));
  add("nationality", RejectCode::kNotInPassports, !IsNationalityInPassports(visa.Get("nationality")));
  add("passport_number", RejectCode::kOddPassportNumber,
      number.size() > kNumberField || HasSignOrForeignLetter(written.number));
  add("passport_number", RejectCode::kShortPassportNumber, MayHaveLostZero(number, state));
  // A single name is the family name, wherever it was written.
  const ByteView family = written.family_name.empty() ? written.given_name : written.family_name;
  for (const auto& [name, text] :
       {std::pair("family_name_latin", family), {"given_name_latin", written.given_name}}) {
    add(name, RejectCode::kSeveralLatinForms, HasSeveralLatinForms(text, state));
    add(name, RejectCode::kStandInName, IsStandInName(visa.Get(name)));
  }
  return doubts;
}

std::vector<identity::Finding> DoubtsAboutPassport(const identity::Record& visa) {
  const auto source_of = [&](const std::string& name) {
    const identity::Canonical<Bytes> derived = identity::CanonicalLatinName(visa.Get(name));
    const ByteView latin = visa.Get(name + "_latin");
    return derived.ok() && *derived == latin ? visa.Get(name) : latin;
  };
  return DoubtsAboutPassport(
      visa, {visa.Get("passport_number"), source_of("family_name"), source_of("given_name")});
}

}  // namespace symbolon::office
