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

}  // namespace symbolon::cli
