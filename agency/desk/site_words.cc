#include "desk/site_words.h"

#include <string_view>

#include "identity/canonical/country.h"
#include "identity/display/in_words.h"
#include "identity/display/sections.h"
#include "office/certificate/in_words.h"
#include "office/certificate/subdivision.h"
#include "office/certificate/words.h"

namespace symbolon::desk {
namespace {

// How a value is put into words.
std::string_view WordingOf(identity::ValueType type) {
  using identity::ValueType;
  switch (type) {
    case ValueType::kLatinName:
      return "latin";
    case ValueType::kDate:
    case ValueType::kPartialDate:
    case ValueType::kBirthDate:
      return "date";
    case ValueType::kCountry:
    case ValueType::kPastCountry:
      return "country";
    case ValueType::kSubdivision:
      return "subdivision";
    case ValueType::kSex:
      return "sex";
    case ValueType::kEnum:
    case ValueType::kMrzFormat:
      return "token";
    default:
      return "text";
  }
}

Json LayoutOf(const identity::RecordType& type) {
  Json layout;
  for (const identity::Slot& slot : type.slots) {
    if (slot.type != identity::ValueType::kReserved)
      layout["attributes"][std::string(slot.name)] = WordingOf(slot.type);
  }
  for (const identity::CertificateSection& section : identity::SectionsOf(type)) {
    Json rows = Json::array();
    for (const identity::CertificateRow& row : section.rows) {
      Json names = Json::array();
      for (const identity::Slot* const slot : identity::SlotsOf(row, type)) names.push_back(slot->name);
      rows.push_back(
          {{"label", row.label}, {"value", row.value}, {"english", row.english}, {"attributes", names}});
    }
    layout["sections"].push_back({{"heading", section.heading}, {"rows", rows}});
  }
  return layout;
}

// By keys such as "sex:M" and "country:THA".
Json TokensIn(std::string_view language) {
  constexpr std::string_view kLetters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  Json tokens;
  for (const char first : kLetters) {
    for (const char second : kLetters) {
      for (const char third : kLetters) {
        const std::string code{first, second, third};
        if (!identity::CanonicalCountry(code).ok()) continue;
        const std::string name = identity::CountryInWords(code, language);
        if (!name.empty()) tokens["country:" + code] = name;
      }
    }
  }
  for (const office::Meaning& meaning : office::kTokenMeanings) {
    tokens[std::string(meaning.key)] = office::WordFor(meaning.key, *office::FindLanguage(language));
  }
  return tokens;
}

}  // namespace

Json CertificateWords(const std::string& language) {
  Json words = {{"labels", office::Labels(language)}};
  for (const identity::RecordType* const type : identity::AllRecordTypes()) {
    words["layouts"][std::string(type->name)] = LayoutOf(*type);
  }
  words["tokens"][language] = TokensIn(language);
  words["tokens"]["en"] = TokensIn("en");
  // Grouped by country, which is much smaller: "TH-85" is {"TH": {"85": ...}}.
  words["subdivisions"] = Json::object();
  for (const auto& [code, part] : office::AllSubdivisions()) {
    words["subdivisions"][code.substr(0, 2)][code.substr(3)] = office::SubdivisionInWords(code, language);
  }
  return words;
}

}  // namespace symbolon::desk
