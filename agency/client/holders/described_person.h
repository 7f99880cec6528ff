#pragma once
// What somebody says about a person, as a record: enough to look the person up, and not more.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "identity/canonical/lookup_profile.h"
#include "identity/record.h"

namespace symbolon {

// The type whose attributes describe a person who is looked for. A marriage has two people, and whoever describes one does not
// know in which order they stand there. A certificate is described as its own type.
const identity::RecordType& TypeOfPerson(const identity::RecordType& type,
                                         const identity::LookupProfile* by = nullptr);

// Whether a complete record of this type gets tags of the profile.
bool CanBeFoundBy(const identity::RecordType& type, const identity::LookupProfile& profile);

// What must be known of a person to look for records of this type: "family_name_latin", "birth_date", ... Some may be empty.
std::vector<std::string> AttributesAsked(const identity::RecordType& type,
                                         const identity::LookupProfile& profile);

// Each one as people type it: "birth_date=2024-01-12". A name in Latin letters is enough as a Latin name, and a single
// name may be in either field. InvalidArgument says which one is wrong, and never what it is. The lines of a certificate may be
// in any script, with the year in the Buddhist Era, and its number keeps its separators.
absl::StatusOr<identity::Record> DescribePerson(const identity::RecordType& type,
                                                const std::vector<std::string>& said,
                                                const identity::LookupProfile* by = nullptr);

}  // namespace symbolon
