#pragma once
// What the findings of a look-up add up to.

#include <cstdint>
#include <set>
#include <string_view>
#include <vector>

#include "client/exit_codes.h"
#include "client/json.h"
#include "client/online/lookup.h"

namespace symbolon {

const char* FindingKindName(LookupFinding::Kind kind);  // "none", "found", ...

// What all issuers together have about one person.
enum class Found : uint8_t {
  kNobody,
  kOne,
  kSeveral,
  kNotValid,  // one, which is revoked or suspended
  kNotAnswered,  // nobody yet, but not all have answered; or a replaced record, whose successor may lack its tags
  kInDoubt,      // one, which has expired or is not known to be valid; its name is "not_valid", too
};
std::string_view FoundName(Found found);  // "nobody", "one", ...
Found SumUp(const std::vector<LookupFinding>& findings);

// Returns what the findings say, or cannot say, about the end of a record that stands, as ValidityOf does.
std::string_view ValidityOf(const std::vector<LookupFinding>& findings);

// What `symbolon --json lookup` prints.
Json ToJson(const std::vector<LookupFinding>& findings);

ExitCode ExitCodeOf(Found found);

// The names of the attributes in `said` that the profile `certificate` does not compare.
std::set<std::string> UncheckedLines(const identity::RecordType& type, const std::vector<std::string>& said);

}  // namespace symbolon
