#pragma once
// Gives a proposal the source that a mapping of version 4 must name (docs/reference/tables.md#the-source-of-a-proposal).

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "office/publish/remembered.h"

namespace symbolon::office {

// Fails with InvalidArgument unless a mapping may state this name.
absl::Status CheckNameOfSource(const std::string& name);

// Proposes a mapping of version 4. Its source is the one that `options` name, or that of the mapping which they follow.
// Otherwise it is a new one, and the proposal asks whether that is right if the office has others. `vault` may be null.
absl::StatusOr<Proposal> ProposeWithSource(const TableSample& table, ProposalOptions options,
                                           const std::vector<Remembered>& remembered, Vault* vault);

// Copies the version of `earlier`, and all that it says about its source.
void TakeSourceOf(const Mapping& earlier, Proposal& proposal);

}  // namespace symbolon::office
