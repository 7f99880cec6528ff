#pragma once
// A compact proof for several leaves of one tree: each hash that the verifier lacks, once, depth first and
// left to right. As everywhere, the size of the tree comes from the caller.

#include <absl/status/statusor.h>

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "base/bytes.h"

namespace symbolon::ledger {

// The root that the leaves {index, leaf hash} and the proof lead to. InvalidArgument unless there is a leaf,
// the indexes ascend and are below `size`, and the proof has exactly the hashes that are missing.
absl::StatusOr<Digest> RootFromMultiproof(uint64_t size, std::span<const std::pair<uint64_t, Digest>> leaves,
                                          std::span<const Digest> proof);

}  // namespace symbolon::ledger
