#pragma once
// As a leader of a network with f = 1. Both send one entry to just enough others for a quorum, and another entry to the rest.

#include "tests/system/attacker/liar.h"

namespace symbolon::attacker {

// Collects the certificate, and shows it to one node alone.
absl::Status LockAlone(Liar& liar);

// Also collects the commit proof, and shows that to one node alone.
absl::Status ProofAlone(Liar& liar);

}  // namespace symbolon::attacker
