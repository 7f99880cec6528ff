#pragma once
// The rules for signed transactions that need no state but what is passed in, in the order of docs/specification/verdicts.md.
// Nodes judge entries by them, and verifiers judge the entries in receipts and proofs.

#include <cstdint>

#include "base/bytes.h"
#include "ledger/entries/decoded_entry.h"
#include "ledger/members/registry.h"
#include "ledger/state/signature_memo.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

// Network, issuer, key and signature of a batch or a status transaction in the entry at `index`.
Verdict JudgeSigned(const Registry& registry, const Digest& network, const SignedPart& part, uint64_t index,
                    SignatureMemo* memo = nullptr);

// What else a batch must be, in an entry that states this count and time.
Verdict JudgeBatch(const Registry& registry, const BatchHeader& batch, uint32_t attestation_count,
                   uint64_t time_ms);

}  // namespace symbolon::ledger
