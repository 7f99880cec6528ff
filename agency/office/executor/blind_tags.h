#pragma once
// Makes look-up tags for an office without a seed. Its agency's node evaluates them blindly, counts them against the
// agency's quota for tagging, and writes that into its journal.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/blind_question.h"

namespace symbolon::office {

// Returns the tags of the inputs in order, and waits while the node is busy. Fails with PermissionDenied, which names the
// command that fixes it, when today's quota is not enough for all.
absl::StatusOr<LookupTags> AskForOwnTags(TagAsker& asker, const std::string& agency,
                                         const ledger::LookupKey& key, const std::vector<Bytes>& inputs);

}  // namespace symbolon::office
