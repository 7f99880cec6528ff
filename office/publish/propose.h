#pragma once
// Looks at a registry's table, and proposes how its columns become attributes (identity/import/proposal).

#include <absl/status/statusor.h>

#include <string>

#include "client/console.h"
#include "identity/import/proposal/proposal.h"

namespace symbolon::office {

// With a profile, what the office has published before (remembered.h) counts more than a guess.
absl::StatusOr<identity::Proposal> ProposeForFile(const std::string& file, identity::ProposalOptions options,
                                                  const std::string& profile_file = "");

symbolon::Json ToJson(const identity::Question& question);
// All that a page needs to show the proposal. It has cells of the table, which are personal data: only for the person who has
// the table.
symbolon::Json ToJson(const identity::Proposal& proposal);

}  // namespace symbolon::office
