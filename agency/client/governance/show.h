#pragma once
// A proposal for people: what it changes, who has signed it, and whether it can be decided now.

#include "client/governance/proposal_file.h"
#include "client/json.h"
#include "ledger/members/membership.h"

namespace symbolon {

// For scripts and pages. Only signatures that are good count. InvalidArgument as in MembersFor.
absl::StatusOr<Json> DescribeProposal(const ProposalFile& file, const ledger::Membership& now,
                                      const ledger::Genesis& genesis);

}  // namespace symbolon
