#include "storage/ledger/batch_cache.h"

#include <utility>

namespace symbolon::storage {
namespace {

// Header, top tile, and what holds them together.
constexpr size_t kBytesBesideGroups = 1200;

size_t BytesOfBatch(size_t groups) {
  return kBytesBesideGroups + groups * sizeof(Digest);
}

}  // namespace

uint32_t BatchCache::GroupSizeFor(uint64_t attestations) const {
  const uint64_t batches = attestations / ledger::kMaxBatchCount + 1;
  uint32_t size = kBodyTileWidth;
  while (size < kLargestGroup && batches * BytesOfBatch(ledger::kMaxBatchCount / size) > max_bytes_)
    size *= 2;
  return size;
}

bool BatchCache::is_full() const {
  const std::lock_guard lock(mutex_);
  return bytes_ + BytesOfBatch(ledger::kMaxBatchCount / kBodyTileWidth) > max_bytes_;
}

std::shared_ptr<const ProvedBatch> BatchCache::Find(uint64_t attestation_number) const {
  const std::lock_guard lock(mutex_);
  auto found = batches_.upper_bound(attestation_number);
  if (found == batches_.begin()) return nullptr;
  --found;
  return attestation_number - found->first < found->second->batch.count ? found->second : nullptr;
}

void BatchCache::Add(std::shared_ptr<const ProvedBatch> batch) {
  const std::lock_guard lock(mutex_);
  const uint64_t first = batch->batch.first_number;
  const size_t bytes = BytesOfBatch(batch->upper.groups.size());
  if (!batches_.emplace(first, std::move(batch)).second) return;
  oldest_.push_back(first);
  for (bytes_ += bytes; bytes_ > max_bytes_; oldest_.pop_front()) {
    bytes_ -= BytesOfBatch(batches_.extract(oldest_.front()).mapped()->upper.groups.size());
  }
}

}  // namespace symbolon::storage
