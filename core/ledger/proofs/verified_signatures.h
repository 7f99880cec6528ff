#pragma once
// A per-thread cache of recently verified signatures on ledger heads and batches. Thousands of proofs share the same
// signatures.
//
// Only the cryptographic check is cached, by key, message and signature. Whether the key is authorised is checked again
// for each proof, so the cache never changes a result.

#include "ledger/state/signature_memo.h"

namespace symbolon::ledger {

inline SignatureMemo& VerifiedSignatures() {
  thread_local BoundedSignatureMemo memo(1024);
  return memo;
}

}  // namespace symbolon::ledger
