#pragma once
// A proposal for the stewards, and what to do with it.

#include <absl/status/statusor.h>

#include <string>

#include "cli/console.h"
#include "client/governance/propose.h"

namespace symbolon::cli {

// Propose, and says what the proposal does and who must sign. Returns the same for scripts.
absl::StatusOr<Json> AnnounceProposal(const Console& console, const MembersNow& now, ledger::Action action,
                                      const std::string& out);

// The same for the admission of the state with this .founder file. `threshold` as in ProposeAdmission.
absl::StatusOr<Json> AnnounceAdmission(const Console& console, const std::string& founder_file,
                                       const std::string& profile, size_t threshold, const std::string& out);

// What DescribeProposal or DescribeAdmission says is changed: a line for each decision.
void SayProposal(const Console& console, const Json& shown);

}  // namespace symbolon::cli
