#pragma once
// What tests ask about the body of a batch.

#include <cstdint>
#include <vector>

#include "ledger/entries/batch.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

inline std::vector<Digest> CommitmentLeafHashes(const BatchBody& body) {
  std::vector<Digest> hashes(body.commitments().size());
  for (uint32_t i = 0; i < hashes.size(); ++i) hashes[i] = CommitmentLeafHash(i, body.commitments()[i]);
  return hashes;
}

// Empty without tags.
inline std::vector<Digest> TagLeafHashes(const BatchBody& body) {
  std::vector<Digest> hashes(body.has_tags() ? body.commitments().size() : 0);
  for (uint32_t i = 0; i < hashes.size(); ++i) hashes[i] = TagLeafHash(i, body.tags(i));
  return hashes;
}

// Whether the body is what is wrong. Such an entry is refused before it is stored.
inline bool IsBodyFault(Verdict verdict) {
  return verdict == Verdict::kUnexpectedBody || verdict == Verdict::kMalformedBody ||
         verdict == Verdict::kCommitmentRootMismatch || verdict == Verdict::kTagRootMismatch;
}

}  // namespace symbolon::ledger
