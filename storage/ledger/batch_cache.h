#pragma once
// What the proofs of all attestations of a batch have in common, in memory.

#include <absl/base/thread_annotations.h>

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "base/bytes.h"
#include "ledger/state/attestation_source.h"
#include "storage/ledger/body_proof.h"

namespace symbolon::storage {

struct ProvedBatch {
  ledger::BatchRef batch;
  Bytes header;  // of its entry
  Digest commitment_root{};
  UpperHashes upper;
};

// When it is full, the batches that were added first go. Thread-safe.
class BatchCache {
 public:
  explicit BatchCache(size_t max_bytes) : max_bytes_(max_bytes) {}

  // The smallest size of groups with which so many attestations in full batches fit, or else the largest.
  uint32_t GroupSizeFor(uint64_t attestations) const;

  // The batch that an attestation belongs to; null when it is not here.
  std::shared_ptr<const ProvedBatch> Find(uint64_t attestation_number) const;
  void Add(std::shared_ptr<const ProvedBatch> batch);
  // Whether the next one would find no room.
  bool is_full() const;

 private:
  const size_t max_bytes_;
  mutable std::mutex mutex_;
  size_t bytes_ ABSL_GUARDED_BY(mutex_) = 0;
  std::map<uint64_t, std::shared_ptr<const ProvedBatch>> batches_ ABSL_GUARDED_BY(mutex_);  // by first number
  std::deque<uint64_t> oldest_ ABSL_GUARDED_BY(mutex_);                                     // first numbers
};

}  // namespace symbolon::storage
