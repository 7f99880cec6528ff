#include "tests/bench/audit_floor.h"

#include <algorithm>
#include <array>
#include <span>

#include "base/sha256.h"
#include "tests/bench/process_stats.h"

namespace symbolon::bench {
namespace {

// Sizes in docs/specification/formats.md, each with the byte that RFC 6962 puts before leaves and nodes.
constexpr size_t kNode = 1 + 32 + 32;
constexpr size_t kCommitmentLeaf = 1 + 16 + 4 + 32;
constexpr size_t kTagLeafWithoutTags = 1 + 16 + 4 + 1;
constexpr size_t kTag = 2 + 32;
constexpr size_t kStatusLeaf = 1 + 16 + 8 + 64;
constexpr uint64_t kNumbersInChunk = 256;

}  // namespace

void AuditFloor::Count(const ledger::DecodedEntry& entry, size_t header_size,
                       const ledger::Registry& registry) {
  hashes_[1 + header_size]++;  // its leaf
  hashes_[kNode]++;            // of the ledger tree
  const ledger::SignedBatch* batch = entry.payload.batch();
  if (batch == nullptr || !entry.payload.body) return;
  const uint32_t count = batch->header.count;
  attestations_ += count;
  hashes_[kCommitmentLeaf] += count;
  hashes_[kNode] += count - 1;
  if (batch->header.has_tags()) {
    hashes_[kNode] += count - 1;
    for (uint32_t i = 0; i < count; ++i)
      hashes_[kTagLeafWithoutTags + kTag * entry.payload.body->tags(i).size()]++;
  }
  const ledger::BatchKey* key =
      registry.FindBatchKey(batch->header.issuer, batch->header.key_id, entry.header.index);
  if (key != nullptr) signatures_.push_back({key->key, batch->signed_bytes, batch->signature});
}

double AuditFloor::Run() {
  const uint64_t chunks = (attestations_ + kNumbersInChunk - 1) / kNumbersInChunk;
  hashes_[kStatusLeaf] += chunks;
  hashes_[kNode] += chunks;
  const double start = ThreadCpuSeconds();
  for (const auto& [size, count] : hashes_) {
    const Bytes input(size, '\x5a');
    for (uint64_t i = 0; i < count; ++i) Sha256(input);
  }
  for (const Signed& s : signatures_) valid_ += VerifySignature(s.key, s.message, s.signature) ? 1 : 0;
  return ThreadCpuSeconds() - start;
}

uint64_t AuditFloor::hashes() const {
  uint64_t sum = 0;
  for (const auto& [size, count] : hashes_) sum += count;
  return sum;
}

}  // namespace symbolon::bench
