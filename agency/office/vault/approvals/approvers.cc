#include "office/vault/approvals/approvers.h"

#include <algorithm>
#include <set>
#include <vector>

#include "base/status_macros.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/offices/offices.h"
#include "office/vault/staff/staff.h"

namespace symbolon::office {

bool IsHiddenFrom(const Actor& actor, const ApprovalRequest& request) {
  return request.intent.is_restricted && (request.asker.office != actor.office || actor.is_visiting) &&
         !HasWholeVault(actor);
}

absl::StatusOr<bool> SeesRequest(VaultWithSearch& vault, const Actor& actor, const ApprovalRequest& request) {
  if (IsHiddenFrom(actor, request)) return false;
  return Offices(vault).IsWithin(request.asker.office, actor.office);
}

// A state has thousands of offices, so this walks up from the request, and asks nothing about each member.
absl::StatusOr<bool> HasApprover(VaultWithSearch& vault, const ApprovalRequest& request) {
  std::set<OfficeId> offices = {kWholeAgency};
  for (OfficeId id = request.asker.office; offices.insert(id).second;) {
    ASSIGN_OR_RETURN(const OfficeEntry office, Offices(vault).Get(id));
    id = office.parent;
  }
  ASSIGN_OR_RETURN(const std::vector<StaffMember> staff, Staff(vault).Members());
  return std::ranges::any_of(staff, [&](const StaffMember& one) {
    const bool may_approve = one.actor.kind == Actor::Kind::kClerk ||
                             (one.rights.contains("approve") && !IsStaffChange(request.intent.act));
    return may_approve && !one.is_removed && one.actor.stamp != request.asker.stamp &&
           offices.contains(one.actor.office) && !IsHiddenFrom(one.actor, request);
  });
}

}  // namespace symbolon::office
