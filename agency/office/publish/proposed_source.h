#pragma once
// Gives a proposal the source that a mapping must name (docs/reference/tables.md#the-source-of-a-proposal).

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "office/model/ids.h"
#include "office/publish/remembered.h"

namespace symbolon::office {

// Proposes a mapping. Its source is the one that `options` name, or that of the mapping which they follow.
// Otherwise it is a new one, and the proposal asks whether that is right if the office has others. `vault` may be null.
// `known` saves work if the caller has already made a proposal with these options.
absl::StatusOr<Proposal> ProposeWithSource(const TableSample& table, ProposalOptions options,
                                           const std::vector<Remembered>& remembered, Vault* vault,
                                           std::optional<Proposal> known);

}  // namespace symbolon::office
