#pragma once
// Signs ACK and LOCK claims (docs/specification/formats.md section 9.7), and supplies their Merkle roots.

#include <functional>

#include "base/ed25519.h"
#include "consensus/locks/certificate.h"
#include "node/agreement/vote_signing.h"
#include "node/proposing/log_tail.h"
#include "storage/ledger/ledger_store.h"

namespace symbolon::node {

Signature SignClaim(const Digest& network, const consensus::Claim& claim, const SigningKey& log_key);

// Makes the callbacks for the consensus loop. All pointers must outlive them. `known` is called for each check.
consensus::Certifying MakeCertifying(const Digest& network, const SigningKey* log_key,
                                     const std::function<KnownMembers()>& known, const LogTail* tail,
                                     const storage::LedgerStore* store);

}  // namespace symbolon::node
