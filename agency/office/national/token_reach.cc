#include "office/national/token_reach.h"

#include <algorithm>

#include "base/status_macros.h"
#include "office/vault/offices/offices.h"
#include "office/vault/staff/staff.h"

namespace symbolon::office {

absl::StatusOr<std::vector<std::string>> TokensThatPrintAll(Vault& vault) {
  std::vector<std::string> names;
  ASSIGN_OR_RETURN(std::vector<StaffMember> tokens, Staff(vault).Members(/*only_services=*/true));
  std::erase_if(tokens, [](const StaffMember& one) {
    return !one.rights.contains("print") && !one.rights.contains("export") && !one.rights.contains("offer");
  });
  if (tokens.empty()) return names;
  ASSIGN_OR_RETURN(const std::vector<OfficeEntry> offices, Offices(vault).List());
  if (offices.empty()) return names;
  ASSIGN_OR_RETURN(const OfficePolicy policy, Offices(vault).Policy());
  // An office that has all others below it reaches as far as the agency.
  const bool has_one_top =
      offices.size() > 1 && std::ranges::count(offices, kWholeAgency, &OfficeEntry::parent) == 1;
  const OfficeId top =
      has_one_top ? std::ranges::find(offices, kWholeAgency, &OfficeEntry::parent)->id : kWholeAgency;
  for (const StaffMember& one : tokens) {
    if (MayHandOutAnywhere(one.actor, policy) || one.actor.office == kWholeAgency || one.actor.office == top)
      names.push_back(one.actor.name);
  }
  return names;
}

}  // namespace symbolon::office
