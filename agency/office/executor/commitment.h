#pragma once
// Computes the commitments of new records. That is mostly hashing, and intel-ipsec-mb does several hashes at once on x86-64.
// Only offices need that speed, so nodes and the verifier's library do not link it. Both functions are thread-safe.

#include <absl/status/statusor.h>

#include "identity/record_tree.h"

namespace symbolon::office {

// Returns the root of identity::RecordTree::Build, or its error.
absl::StatusOr<Digest> CommitmentOf(const identity::Record& record, const identity::RecordSecret& secret);

// Tells whether this build and this processor use intel-ipsec-mb. The commitments are the same without it.
bool DerivesSaltsAtOnce();

}  // namespace symbolon::office
