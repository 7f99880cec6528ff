#pragma once
// Gets look-up tags (the keyed pseudonyms by which records are found) for an office that lacks the agency's look-up
// secret. The agency's node computes the tags from blinded inputs, counts them against the agency's tagging quota, and
// logs the request.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/nodes/blind_question.h"

namespace symbolon::office {

// Returns the tags of the inputs in order, and waits while the node is busy. Fails with PermissionDenied if today's
// quota does not cover all inputs; the message names the command that raises the quota.
absl::StatusOr<LookupTags> AskForOwnTags(TagAsker& asker, const std::string& agency,
                                         const ledger::LookupKey& key, const std::vector<Bytes>& inputs);

}  // namespace symbolon::office
