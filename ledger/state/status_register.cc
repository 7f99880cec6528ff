#include "ledger/state/status_register.h"

#include <fmt/format.h>

#include <algorithm>
#include <cassert>
#include <cstring>

#include "base/hash_lanes.h"
#include "base/labels.h"
#include "ledger/merkle/hash.h"

namespace symbolon::ledger {
namespace {

constexpr uint64_t kNumbersPerByte = 4;

struct BitPlace {
  size_t byte;  // in its chunk
  int shift;
};

BitPlace PlaceOf(uint64_t attestation_number) {
  return {static_cast<size_t>(attestation_number % kNumbersPerChunk / kNumbersPerByte),
          static_cast<int>(2 * (attestation_number % kNumbersPerByte))};
}

// What LeafHash would hash: its prefix, then label, number and chunk.
constexpr size_t kLeafNumberAt = 1 + 16;
constexpr size_t kLeafChunkAt = kLeafNumberAt + sizeof(uint64_t);
using StatusLeaf = std::array<char, kLeafChunkAt + kStatusChunkSize>;

StatusLeaf MakeStatusLeaf(uint64_t chunk_number, const StatusChunk& chunk) {
  StatusLeaf leaf{};
  labels::kStatusLeaf.copy(&leaf[1], labels::kStatusLeaf.size());
  for (size_t at = kLeafChunkAt; at > kLeafNumberAt; chunk_number >>= 8)
    leaf[--at] = static_cast<char>(chunk_number);
  std::memcpy(&leaf[kLeafChunkAt], chunk.data(), chunk.size());
  return leaf;
}

// The hashes of input(0), input(1), ..., side by side: a node hashes the whole register before it answers.
template <typename MakeInput>
std::vector<Digest> HashAllInputs(size_t count, MakeInput input) {
  constexpr size_t kAtOnce = 64;
  std::vector<Digest> hashes;
  hashes.reserve(count + 1);
  hashes.resize(count);
  std::array<decltype(input(0)), kAtOnce> inputs{};
  std::array<ByteView, kAtOnce> views;
  for (size_t first = 0; first < count; first += kAtOnce) {
    const size_t n = std::min(kAtOnce, count - first);
    for (size_t i = 0; i < n; ++i) {
      inputs[i] = input(first + i);
      views[i] = ByteView(inputs[i].data(), inputs[i].size());
    }
    Sha256Each(std::span(views).first(n), std::span(hashes).subspan(first, n));
  }
  return hashes;
}

}  // namespace

Status StatusInChunk(const StatusChunk& chunk, uint64_t attestation_number) {
  const BitPlace place = PlaceOf(attestation_number);
  return static_cast<Status>(chunk[place.byte] >> place.shift & 3);
}

Digest StatusLeafHash(uint64_t chunk_number, const StatusChunk& chunk) {
  const StatusLeaf leaf = MakeStatusLeaf(chunk_number, chunk);
  return Sha256(ByteView(leaf.data(), leaf.size()));
}

absl::StatusOr<StatusRegister> StatusRegister::Restore(uint64_t count, ByteView chunks) {
  const uint64_t expected = StatusChunkCount(count);
  if (chunks.size() % kStatusChunkSize != 0 || chunks.size() / kStatusChunkSize != expected) {
    return absl::DataLossError(
        fmt::format("status register: {} bytes are stored for {} numbers: rebuild it from the ledger",
                    chunks.size(), count));
  }
  StatusRegister result;
  result.count_ = count;
  result.chunks_.resize(expected);
  if (expected != 0) std::memcpy(result.chunks_.data(), chunks.data(), chunks.size());
  if (expected == 0) return result;
  result.levels_.push_back(
      HashAllInputs(expected, [&](size_t i) { return MakeStatusLeaf(i, result.chunks_[i]); }));
  while (result.levels_.back().size() > 1) {
    const std::vector<Digest>& below = result.levels_.back();
    std::vector<Digest> nodes = HashAllInputs(below.size() / 2, [&](size_t i) {
      std::array<char, 1 + 2 * sizeof(Digest)> pair{1};  // as in NodeHash
      std::memcpy(&pair[1], below.data() + 2 * i, 2 * sizeof(Digest));
      return pair;
    });
    if (below.size() % 2 != 0) nodes.push_back(below.back());
    result.levels_.push_back(std::move(nodes));
  }
  return result;
}

Status StatusRegister::Get(uint64_t attestation_number) const {
  return StatusInChunk(chunks_[StatusChunkOf(attestation_number)], attestation_number);
}

void StatusRegister::ChunkChanged(uint64_t chunk_number) {
  unhashed_.insert(chunk_number);
  changed_.insert(chunk_number);
}

void StatusRegister::Set(uint64_t attestation_number, Status status) {
  if (Get(attestation_number) == status) return;
  const uint64_t chunk_number = StatusChunkOf(attestation_number);
  ChunkChanged(chunk_number);
  const BitPlace place = PlaceOf(attestation_number);
  uint8_t& byte = chunks_[chunk_number][place.byte];
  byte = static_cast<uint8_t>((byte & ~(3 << place.shift)) | static_cast<int>(status) << place.shift);
}

void StatusRegister::Append(uint64_t n, Status status) {
  const uint64_t first = count_;
  count_ += n;
  while (chunks_.size() < StatusChunkCount(count_)) {
    ChunkChanged(chunks_.size());
    chunks_.emplace_back();
  }
  // A new number's bits are zero, which is valid.
  if (status == Status::kValid) return;
  for (uint64_t number = first; number < count_; ++number) Set(number, status);
}

void StatusRegister::SetNode(size_t level, uint64_t index, const Digest& hash) {
  if (levels_.size() <= level) levels_.resize(level + 1);
  std::vector<Digest>& nodes = levels_[level];
  if (index == nodes.size()) {
    nodes.push_back(hash);
  } else {
    nodes[index] = hash;
  }
}

Digest StatusRegister::Root() {
  std::vector<uint64_t> dirty(unhashed_.begin(), unhashed_.end());
  std::sort(dirty.begin(), dirty.end());
  unhashed_.clear();
  for (uint64_t chunk_number : dirty) {
    SetNode(0, chunk_number, StatusLeafHash(chunk_number, chunks_[chunk_number]));
  }
  for (size_t level = 0; !dirty.empty() && levels_[level].size() > 1; ++level) {
    for (uint64_t& index : dirty) index /= 2;
    dirty.erase(std::unique(dirty.begin(), dirty.end()), dirty.end());
    for (uint64_t index : dirty) {
      const std::vector<Digest>& below = levels_[level];
      const uint64_t right = 2 * index + 1;
      SetNode(level + 1, index,
              right < below.size() ? NodeHash(below[right - 1], below[right]) : Digest(below[right - 1]));
    }
  }
  return levels_.empty() ? EmptyRoot() : levels_.back()[0];
}

StatusProof StatusRegister::Prove(uint64_t attestation_number) const {
  assert(unhashed_.empty());
  uint64_t index = StatusChunkOf(attestation_number);
  StatusProof proof{chunks_[index], {}};
  for (size_t level = 0; levels_[level].size() > 1; ++level, index /= 2) {
    const uint64_t sibling = index ^ 1;
    if (sibling < levels_[level].size()) proof.path.push_back(levels_[level][sibling]);
  }
  return proof;
}

StatusRegister::Chunks StatusRegister::TakeChanges() {
  std::vector<uint64_t> numbers(changed_.begin(), changed_.end());
  std::sort(numbers.begin(), numbers.end());
  changed_.clear();
  Chunks changes;
  for (uint64_t number : numbers) changes.emplace_back(number, chunks_[number]);
  return changes;
}

}  // namespace symbolon::ledger
