#pragma once
// Look-up profiles v1 (docs/specification/records.md section 2.9). A profile says by which attributes a person without a
// document can be found, and which bytes go into the blind evaluation. Pure.

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "identity/record.h"

namespace symbolon::identity {

struct LookupProfile {
  uint16_t id;  // in tag lists; never changes
  std::string_view name;
  // In order. A '!' after birth_date means that the full date is needed. first_given, name_set, family_names and
  // heard_name are computed from the Latin names, and birth_year from birth_date.
  std::span<const std::string_view> fields;
  bool on_by_default;  // a profile that is off needs a named purpose and tight limits

  // It confirms the lines of a paper (certificate_lines.h). All others find a person.
  bool is_certificate() const { return name == "certificate"; }
};

std::span<const LookupProfile> AllLookupProfiles();
// nullptr when there is none.
const LookupProfile* FindLookupProfile(std::string_view name);
const LookupProfile* FindLookupProfile(uint16_t id);

// Gives the canonical value of an attribute by its name, such as "birth_date". Empty when it has none.
using AttributeSource = std::function<ByteView(std::string_view name)>;

// The values of the profile's fields in order. nullopt when an attribute that the profile needs is missing:
// the record then gets no tag of this profile. Personal data.
std::optional<std::vector<Bytes>> LookupFields(const LookupProfile& profile,
                                               const AttributeSource& attributes);

// The input of the blind evaluation: "symbolon/lookup/v1", the name of the profile and each field, each after
// its length in two bytes. Personal data.
Bytes LookupInput(const LookupProfile& profile, const std::vector<Bytes>& fields);

// All inputs by which `profile` can find `record`: one or none, or for a marriage one for each party.
// Two family names give three (PublishedFamilyNames), and a certificate up to four. `number` is the record's own, with its
// separators.
std::vector<Bytes> LookupInputs(const LookupProfile& profile, const Record& record, ByteView number = {});

// What a desk asks for, one after the other, until somebody is found: the same, and for a name that is heard what
// the register may have instead (HeardNameVariants, AskedFamilyNames). `person` describes one person.
std::vector<Bytes> LookupQuestions(const LookupProfile& profile, const Record& person);

}  // namespace symbolon::identity
