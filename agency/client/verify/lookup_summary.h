#pragma once
// Summarises the issuers' answers to a look-up, which asks whether they have a record of a person.

#include <cstdint>
#include <set>
#include <string_view>
#include <vector>

#include "client/exit_codes.h"
#include "client/json.h"
#include "client/online/lookup.h"

namespace symbolon {

const char* FindingKindName(LookupFinding::Kind kind);  // "none", "found", ...

// The combined result from all issuers for one person.
enum class Found : uint8_t {
  kNobody,
  kOne,
  kSeveral,
  kNotValid,  // One record was found, and it is revoked or suspended.
  // Either nothing was found and some issuers have not answered, or a replaced record was found and its replacement may
  // not be searchable yet.
  kNotAnswered,
  // One record was found, and it has expired or is not known to be valid. FoundName returns "not_valid" for it.
  kInDoubt,
};
std::string_view FoundName(Found found);  // "nobody", "one", ...
Found SumUp(const std::vector<LookupFinding>& findings);

// Tells whether nobody was found, and not all spellings were asked. The answer must then say so.
bool LeftOutSpellings(const std::vector<LookupFinding>& findings);
inline constexpr char kSpellingsNotTried[] =
    "Other spellings were not tried, because such guesses stop once a quarter of the day's quota is used. "
    "The person may be registered with other accents or hyphens: type those, which you still can.";

// Returns the first non-empty `validity` of the findings, such as "expired" or "expiry_not_disclosed"
// (client/verdict/validity.h).
std::string_view ValidityOf(const std::vector<LookupFinding>& findings);

// What `symbolon --json lookup` prints.
Json ToJson(const std::vector<LookupFinding>& findings);

ExitCode ExitCodeOf(Found found);

// `said` holds the attributes that the user has entered, as NAME=VALUE. Returns the names of the non-empty attributes
// that are not compared in a search by a certificate's printed data (the look-up profile `certificate`).
std::set<std::string> UncheckedLines(const identity::RecordType& type, const std::vector<std::string>& said);

}  // namespace symbolon
