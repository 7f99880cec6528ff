#pragma once
// Computes the commitments (salted hashes) of new records. On x86-64 it uses intel-ipsec-mb to compute several hashes
// at once. Only offices need that speed, so nodes and the verifier's library do not link intel-ipsec-mb. Both functions
// are thread-safe.

#include <absl/status/statusor.h>

#include "identity/record_tree.h"

namespace symbolon::office {

// Returns the root of identity::RecordTree::Build, or its error.
absl::StatusOr<Digest> CommitmentOf(const identity::Record& record, const identity::RecordSecret& secret);

// Tells whether this build and this processor use intel-ipsec-mb. The commitments are the same without it.
bool UsesMultiBufferHashing();

}  // namespace symbolon::office
