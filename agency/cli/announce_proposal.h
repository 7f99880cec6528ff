#pragma once
// Writes a proposal to change the network's members, nodes or keys, and tells the user how to have it signed by the
// stewards (the people who sign for the member agencies).

#include <absl/status/statusor.h>

#include <string>

#include "cli/console.h"
#include "client/governance/propose.h"

namespace symbolon::cli {

// Writes the proposal to the file `out`, and prints what it does and who must sign. Returns these facts as JSON.
// With `node_has_seed`, it leaves out the reminder that a new node needs its agency's lookup.seed.
absl::StatusOr<Json> AnnounceProposal(const Console& console, const MembersNow& now, ledger::Action action,
                                      const std::string& out, bool node_has_seed = false);

// Like AnnounceProposal, for admitting the state that `founder_file` describes. `threshold` is the number of stewards
// who must sign decisions afterwards. A value of 0 keeps the current threshold, but raises it to at least a majority.
// `kind` says whether the new node votes.
absl::StatusOr<Json> AnnounceAdmission(const Console& console, const std::string& founder_file,
                                       const std::string& profile, size_t threshold, ledger::NodeKind kind,
                                       const std::string& out);

// Prints one line for each decision in `shown`, which comes from DescribeProposal or DescribeAdmission.
void SayProposal(const Console& console, const Json& shown);

}  // namespace symbolon::cli
