#pragma once
// Writes a proposal for the stewards, and tells the user what to do with it.

#include <absl/status/statusor.h>

#include <string>

#include "cli/console.h"
#include "client/governance/propose.h"

namespace symbolon::cli {

// Calls Propose, and prints what the proposal does and who must sign. Returns these facts as JSON.
absl::StatusOr<Json> AnnounceProposal(const Console& console, const MembersNow& now, ledger::Action action,
                                      const std::string& out);

// Like AnnounceProposal, for admitting the state with this .founder file. ProposeAdmission explains `threshold`.
absl::StatusOr<Json> AnnounceAdmission(const Console& console, const std::string& founder_file,
                                       const std::string& profile, size_t threshold, const std::string& out);

// Prints one line for each decision in `shown`, which comes from DescribeProposal or DescribeAdmission.
void SayProposal(const Console& console, const Json& shown);

}  // namespace symbolon::cli
