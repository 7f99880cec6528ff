#pragma once
// Checks a checkpoint by a head that is verified already.

#include "base/bytes.h"
#include "ledger/proofs/head.h"
#include "ledger/proofs/trust.h"

namespace symbolon::ledger {

// Whether the checkpoint says what the head says, and a node of the network has signed it.
bool IsCheckpointOf(const Head& head, ByteView checkpoint, const Trust& trust);

}  // namespace symbolon::ledger
