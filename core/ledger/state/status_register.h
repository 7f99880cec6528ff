#pragma once
// The status register: two bits for every attestation number, packed as in the IETF Token Status List, and a
// Merkle tree over chunks of 64 bytes (docs/specification/formats.md section 8). It takes about a quarter of a byte of memory for each
// number. The tree adds at most 4 MiB up to 268 million numbers, and a sixteenth above that.
//
// Copyable. Not thread-safe; const functions may run at the same time as each other.

#include <absl/container/flat_hash_set.h>
#include <absl/status/statusor.h>

#include <array>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "ledger/entries/status_change.h"

namespace symbolon::ledger {

inline constexpr size_t kStatusChunkSize = 64;
inline constexpr uint64_t kNumbersPerChunk = 256;
using StatusChunk = std::array<uint8_t, kStatusChunkSize>;

constexpr uint64_t StatusChunkOf(uint64_t attestation_number) {
  return attestation_number / kNumbersPerChunk;
}
// Leaves of the status tree for a status count.
constexpr uint64_t StatusChunkCount(uint64_t status_count) {
  return status_count / kNumbersPerChunk + (status_count % kNumbersPerChunk != 0 ? 1 : 0);
}
// The status of a number in its chunk.
Status StatusInChunk(const StatusChunk& chunk, uint64_t attestation_number);
Digest StatusLeafHash(uint64_t chunk_number, const StatusChunk& chunk);

// A chunk and its path to the status root, nearest sibling first.
struct StatusProof {
  StatusChunk chunk{};
  std::vector<Digest> path;
};

class StatusRegister {
 public:
  using Chunks = std::vector<std::pair<uint64_t, StatusChunk>>;  // by chunk number, ascending

  // From all chunks one after the other. DataLoss when they are not as many as the count needs.
  static absl::StatusOr<StatusRegister> Restore(uint64_t count, ByteView chunks);

  uint64_t count() const { return count_; }
  // `attestation_number` < count().
  Status Get(uint64_t attestation_number) const;
  void Set(uint64_t attestation_number, Status status);
  // Gives the next `n` numbers this status: kValid or kVoid.
  void Append(uint64_t n, Status status);
  // `chunk_number` < StatusChunkCount(count()).
  const StatusChunk& Chunk(uint64_t chunk_number) const { return chunks_[chunk_number]; }

  // Brings the tree up to date, O(log n) for each chunk that has changed, and gives its root.
  Digest Root();
  // The chunk of a number < count() with its path. Nothing may have changed since Root().
  StatusProof Prove(uint64_t attestation_number) const;

  // The chunks that have changed since the last call, with their present contents.
  Chunks TakeChanges();

 private:
  void SetNode(size_t level, uint64_t index, const Digest& hash);
  void GrowGroups();
  void ChunkChanged(uint64_t chunk_number);

  uint64_t count_ = 0;
  std::vector<StatusChunk> chunks_;
  uint64_t group_size_ = 1;  // a power of two
  std::vector<std::vector<Digest>>
      levels_;  // [0]: roots of groups of chunks; a lone right node moves up unchanged
  absl::flat_hash_set<uint64_t> unhashed_;  // chunks whose leaf hash is out of date
  absl::flat_hash_set<uint64_t> changed_;   // for TakeChanges
};

}  // namespace symbolon::ledger
