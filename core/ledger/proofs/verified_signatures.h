#pragma once
// The valid signatures of heads and batches that this thread has seen lately. Thousands of proofs share them.
//
// Only the arithmetic is remembered, by key, message and signature. Whether that key counts is judged anew for each proof.
// So no result depends on it.

#include "ledger/state/signature_memo.h"

namespace symbolon::ledger {

inline SignatureMemo& VerifiedSignatures() {
  thread_local BoundedSignatureMemo memo(1024);
  return memo;
}

}  // namespace symbolon::ledger
