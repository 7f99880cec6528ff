#pragma once
// Proofs of one position of a batch from the stored tiles of its body. A commitment takes one read, once the upper
// hashes of its batch are in memory. Tags take at most three.

#include <absl/status/statusor.h>

#include <cstdint>
#include <vector>

#include "base/bytes.h"
#include "ledger/entries/batch.h"
#include "storage/log/body_tiles.h"
#include "storage/store.h"

namespace symbolon::storage {

// A leaf of one of the trees of a batch.
struct BodyPosition {
  uint64_t entry_index = 0;
  uint32_t count = 0;     // of the batch
  uint32_t position = 0;  // below count
};

// Commitments under one hash of the top tile.
inline constexpr uint32_t kLargestGroup = kBodyTileWidth * kBodyTileWidth;

// What the paths of all commitments of a batch need above their group. Larger groups take less memory, and more hashing for
// each proof.
struct UpperHashes {
  uint32_t group_size = kBodyTileWidth;  // a power of two, up to kLargestGroup
  std::vector<Digest> groups;            // their roots; empty when `top` has them, or the batch is one tile
  std::vector<Digest> top;               // the roots of the largest groups; empty when the batch is one tile
};

// Errors of all: DataLoss naming entry and tile. Of ReadTags also NotFound, when there is no tile at all (no tags, or not
// a batch). Nothing is held against the header.
absl::StatusOr<UpperHashes> ReadUpperHashes(const Store& store, uint64_t entry_index, uint32_t count,
                                            uint32_t group_size);
absl::StatusOr<Digest> ReadCommitment(const Store& store, const BodyPosition& at, const UpperHashes& upper,
                                      std::vector<Digest>* path);
absl::StatusOr<std::vector<ledger::LookupTag>> ReadTags(const Store& store, const BodyPosition& at,
                                                        std::vector<Digest>* path);

}  // namespace symbolon::storage
