#pragma once
// Gives the consensus core its cryptography: it signs the ACK and LOCK claims of the two commit rounds
// (docs/specification/formats.md section 9.7), and computes their Merkle roots.

#include <functional>

#include "base/ed25519.h"
#include "consensus/locks/certificate.h"
#include "node/agreement/vote_signing.h"
#include "node/proposing/log_tail.h"
#include "storage/ledger/ledger_store.h"

namespace symbolon::node {

Signature SignClaim(const Digest& network, const consensus::Claim& claim, const SigningKey& log_key);

// Makes the callbacks for the consensus loop. All pointers must outlive the callbacks. `known` returns the network's
// members, and is called for each signature check.
consensus::Certifying MakeCertifying(const Digest& network, const SigningKey* log_key,
                                     const std::function<KnownMembers()>& known, const LogTail* tail,
                                     const storage::LedgerStore* store);

}  // namespace symbolon::node
