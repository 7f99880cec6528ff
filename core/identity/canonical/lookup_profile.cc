#include "identity/canonical/lookup_profile.h"

#include <algorithm>

#include "base/encoding.h"
#include "identity/canonical/certificate_lines.h"
#include "identity/canonical/family_names.h"
#include "identity/canonical/heard_name.h"
#include "identity/canonical/latin_name.h"

namespace symbolon::identity {
namespace {

constexpr std::string_view kInputLabel = "symbolon/lookup/v1";

constexpr std::string_view kStrict[] = {"family_name_latin", "given_name_latin", "birth_date!", "sex",
                                        "birth_subdivision"};
constexpr std::string_view kNoPlace[] = {"family_name_latin", "given_name_latin", "birth_date!", "sex"};
constexpr std::string_view kShortName[] = {"family_name_latin", "first_given", "birth_date!", "sex",
                                           "birth_country"};
constexpr std::string_view kNameSet[] = {"name_set", "birth_date!"};
constexpr std::string_view kBirthYearOnly[] = {"family_name_latin", "given_name_latin", "birth_year", "sex",
                                               "birth_country"};
constexpr std::string_view kParents[] = {"given_name_latin",         "birth_year",
                                         "mother_family_name_latin", "mother_given_name_latin",
                                         "father_family_name_latin", "father_given_name_latin"};
constexpr std::string_view kDocument[] = {"issuing_country", "document_number"};
constexpr std::string_view kPersonalNumber[] = {"issuing_country", "personal_number"};
constexpr std::string_view kHeard[] = {"heard_name", "birth_date!", "sex", "birth_subdivision"};
constexpr std::string_view kZone[] = {"mrz"};
constexpr std::string_view kOneFamilyName[] = {"family_names", "given_name_latin", "birth_date!", "sex"};

constexpr std::string_view kCertificate[] = {"number", "names", "event_date"};

constexpr LookupProfile kProfiles[] = {
    {1, "strict", kStrict, true},
    {2, "no_place", kNoPlace, true},
    {3, "short_name", kShortName, true},
    {4, "name_set", kNameSet, true},
    {5, "birth_year_only", kBirthYearOnly, false},
    {6, "parents", kParents, false},
    {7, "document", kDocument, true},
    {8, "personal_number", kPersonalNumber, false},
    {9, "heard", kHeard, true},
    {10, "zone", kZone, true},
    {11, "one_family_name", kOneFamilyName, true},
    {12, "certificate", kCertificate, false},
};

// A person with a single name has no given name, and the father may be unknown. All other fields are needed.
bool MayBeEmpty(std::string_view field) {
  return field == "given_name_latin" || field == "first_given" || field == "mother_given_name_latin" ||
         field == "father_family_name_latin" || field == "father_given_name_latin";
}

Bytes Field(std::string_view name, const AttributeSource& attributes) {
  if (name == "first_given") {
    const ByteView given = attributes("given_name_latin");
    return Bytes(given.substr(0, given.find('<')));
  }
  if (name == "name_set" || name == "heard_name") {
    const ByteView family = attributes("family_name_latin");
    const ByteView given = attributes("given_name_latin");
    return name == "name_set" ? SortedName(NameComponents(family, given)) : HeardName(family, given);
  }
  if (name == "family_names") {
    const ByteView family = attributes("family_name_latin");
    return FamilyNames(family, attributes("given_name_latin"));
  }
  if (name == "birth_year") {
    const ByteView year = attributes("birth_date").substr(0, 4);
    return year.find('X') == ByteView::npos ? Bytes(year) : Bytes();
  }
  if (name == "issuing_country") {
    // A travel document calls it issuing_state.
    const ByteView country = attributes("issuing_country");
    return Bytes(country.empty() ? attributes("issuing_state") : country);
  }
  return Bytes(attributes(name));
}

// An input for each form of the person's name. The first field is the one that has several.
using NameForms = std::vector<Bytes> (*)(ByteView family_latin, ByteView given_latin);
std::vector<Bytes> InputsOfForms(const LookupProfile& profile, const AttributeSource& attributes,
                                 NameForms forms) {
  std::vector<Bytes> inputs;
  std::optional<std::vector<Bytes>> fields = LookupFields(profile, attributes);
  if (!fields) return inputs;
  for (Bytes& form : forms == nullptr
                         ? std::vector{fields->front()}
                         : forms(attributes("family_name_latin"), attributes("given_name_latin"))) {
    fields->front() = std::move(form);
    inputs.push_back(LookupInput(profile, *fields));
  }
  return inputs;
}

}  // namespace

std::span<const LookupProfile> AllLookupProfiles() {
  return kProfiles;
}

const LookupProfile* FindLookupProfile(std::string_view name) {
  for (const LookupProfile& p : kProfiles) {
    if (p.name == name) return &p;
  }
  return nullptr;
}

const LookupProfile* FindLookupProfile(uint16_t id) {
  for (const LookupProfile& p : kProfiles) {
    if (p.id == id) return &p;
  }
  return nullptr;
}

std::optional<std::vector<Bytes>> LookupFields(const LookupProfile& profile,
                                               const AttributeSource& attributes) {
  std::vector<Bytes> fields;
  for (std::string_view name : profile.fields) {
    const bool full_date = name.ends_with('!');
    if (full_date) name.remove_suffix(1);
    Bytes value = Field(name, attributes);
    if (value.empty() && !MayBeEmpty(name)) return std::nullopt;
    if (full_date && value.find('X') != Bytes::npos) return std::nullopt;
    fields.push_back(std::move(value));
  }
  return fields;
}

Bytes LookupInput(const LookupProfile& profile, const std::vector<Bytes>& fields) {
  Writer out;
  out.Vec16(kInputLabel).Vec16(profile.name);
  for (const Bytes& field : fields) out.Vec16(field);
  return out.Take();
}

std::vector<Bytes> LookupInputs(const LookupProfile& profile, const Record& record, ByteView number) {
  std::vector<Bytes> inputs;
  if (profile.is_certificate()) {
    for (const std::vector<Bytes>& fields :
         CertificateSpellings(record, number.empty() ? record.Get("registration_number") : number))
      inputs.push_back(LookupInput(profile, fields));
    return inputs;
  }
  std::vector<std::vector<Bytes>> by_person;
  for (const std::string prefix : {"", "party_1_", "party_2_"}) {
    by_person.push_back(InputsOfForms(
        profile, [&](std::string_view name) { return record.Get(prefix + std::string(name)); },
        profile.fields[0] == "family_names" ? PublishedFamilyNames : nullptr));
  }
  // In turns, because an issuer publishes only the first few.
  size_t most = 0;
  for (const std::vector<Bytes>& forms : by_person) most = std::max(most, forms.size());
  for (size_t turn = 0; turn < most; ++turn) {
    for (std::vector<Bytes>& forms : by_person) {
      if (turn < forms.size()) inputs.push_back(std::move(forms[turn]));
    }
  }
  return inputs;
}

std::vector<Bytes> LookupQuestions(const LookupProfile& profile, const Record& person) {
  // A single name stands as the family name. But a child who knows no family name may be registered with one.
  if (profile.name == "parents" && person.Get("given_name_latin").empty()) {
    return InputsOfForms(
        profile, [&](std::string_view name) { return person.Get(name); },
        [](ByteView single, ByteView none) {
          return single.empty() ? std::vector{Bytes(none)} : std::vector{Bytes(single), Bytes(none)};
        });
  }
  const bool is_heard = profile.fields[0] == "heard_name";
  if (!is_heard && profile.fields[0] != "family_names") return LookupInputs(profile, person);
  return InputsOfForms(
      profile, [&](std::string_view name) { return person.Get(name); },
      is_heard ? HeardNameVariants : AskedFamilyNames);
}

}  // namespace symbolon::identity
