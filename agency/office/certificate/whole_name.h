#pragma once
// A record without given names keeps the whole name in the place of the family name. Papers and verdicts then call it
// a name. The pages have the same rule in parts/whole_name.ts.

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "identity/verify_presentation.h"

namespace symbolon::office {

// The attributes of one person's name. Each has a second one that ends with "_latin".
struct NameAttributes {
  std::string family, given, whole;  // `whole` is only a label.
};

// `person` is the prefix of the attributes, such as "mother_". It is empty for the record's own person.
inline NameAttributes NameAttributesOf(std::string_view person) {
  const std::string prefix(person);
  return {prefix + "family_name", prefix + "given_name", prefix + "name"};
}

// Returns the prefix of the person whose family name or given names this attribute holds, or nothing for other attributes.
inline std::optional<std::string_view> PersonNamedBy(std::string_view attribute) {
  for (const std::string_view end : {"family_name", "family_name_latin", "given_name", "given_name_latin"}) {
    if (attribute.ends_with(end)) return attribute.substr(0, attribute.size() - end.size());
  }
  return std::nullopt;
}

// Whether the disclosed attributes prove that this person has no given names. Hiding them proves nothing, and neither
// does their absence in a script in which no family name is shown.
inline bool ShowsWholeName(const identity::PresentationFacts& facts, std::string_view person) {
  const auto shows = [&](const std::string& name, bool with_value) {
    return std::ranges::any_of(facts.attributes, [&](const identity::DisclosedAttribute& attribute) {
      return attribute.slot->name == name && attribute.value.has_value() == with_value;
    });
  };
  const NameAttributes name = NameAttributesOf(person);
  bool is_whole = false;
  for (const char* const script : {"", "_latin"}) {
    if (shows(name.given + script, /*with_value=*/true)) return false;
    is_whole |=
        shows(name.family + script, /*with_value=*/true) && shows(name.given + script, /*with_value=*/false);
  }
  return is_whole;
}

}  // namespace symbolon::office
