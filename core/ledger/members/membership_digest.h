#pragma once
// The chained digests that make gaps in the history of members visible (docs/specification/formats.md section 4.2). For the .cc
// files of this folder.

#include "base/encoding.h"
#include "base/labels.h"
#include "base/sha256.h"
#include "ledger/members/membership.h"

namespace symbolon::ledger {

inline Digest NextDigest(std::string_view label, const Digest& previous, const Digest& leaf_hash) {
  return Sha256(Writer().Label(label).Fixed(previous).Fixed(leaf_hash).bytes());
}

inline void AddToHistory(Membership& membership, uint64_t entry_index, const Digest& leaf_hash) {
  membership.history.push_back(entry_index);
  membership.registry_digest = NextDigest(labels::kRegistry, membership.registry_digest, leaf_hash);
}

}  // namespace symbolon::ledger
