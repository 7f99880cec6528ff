#pragma once
// What `symbolon lookup` says.

#include <string>
#include <vector>

#include "cli/console.h"
#include "cli/exit_codes.h"
#include "client/lookup.h"

namespace symbolon::cli {

// What all issuers together have about one person.
enum class Found : uint8_t {
  kNobody,
  kOne,
  kSeveral,
  kNotValid,     // one, which is revoked, suspended or not known to be valid
  kNotAnswered,  // nobody yet, but not all have answered
};
std::string_view FoundName(Found found);  // "nobody", "one", ...
Found SumUp(const std::vector<LookupFinding>& findings);
ExitCode ExitCodeOf(Found found);

Json ToJson(const std::vector<LookupFinding>& findings);
void Print(const Console& console, const std::vector<LookupFinding>& findings);

}  // namespace symbolon::cli
