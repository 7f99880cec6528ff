#pragma once
// What an agency's own steward decides alone, such as its keys: proposed, signed and handed in at once.

#include <absl/status/statusor.h>

#include <string>

#include "client/governance/proposal_file.h"
#include "client/governance/propose.h"

namespace symbolon {

// Returns the index of its entry. FailedPrecondition when others must sign, too: then it is in `proposal_file`, and goes on from
// there at the next call.
absl::StatusOr<uint64_t> DecideAlone(MembersNow& now, ledger::Action action, const StewardFile& steward,
                                     const std::string& proposal_file);

}  // namespace symbolon
