#pragma once
// Finds the values of an eVisa that may not match its holder's passport. A border post compares them strictly with the
// zone that another state has printed, so the office must hear of them when it issues the visa. All functions are pure.

#include <vector>

#include "identity/validate.h"

namespace symbolon::office {

// The texts from which a visa's passport number and Latin names were made.
struct WrittenPassport {
  ByteView number, family_name, given_name;
};

// Returns nothing for another record type, and for a visa whose values come from its passport's zone.
std::vector<identity::Finding> DoubtsAboutPassport(const identity::Record& visa,
                                                   const WrittenPassport& written);
// Does the same for a stored record, whose written texts are gone.
std::vector<identity::Finding> DoubtsAboutPassport(const identity::Record& visa);

// Tells whether such a doubt is certain. The others only say that the office should compare the passport.
bool RulesOutPassport(identity::RejectCode doubt, const WrittenPassport& written);

// Tells whether passports name this canonical code as their issuer, and as their holder's nationality.
bool IssuesPassports(ByteView country);
bool IsNationalityInPassports(ByteView country);
// Tells whether a canonical Latin name only says that there is no such name, as FNU does.
bool IsStandInName(ByteView latin_name);

}  // namespace symbolon::office
