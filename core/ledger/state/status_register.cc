#include "ledger/state/status_register.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <cassert>
#include <cstring>

#include "base/hash_many.h"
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

// The tree within a group of chunks is not kept, so each proof hashes it again. Groups grow with the register: the whole tree
// of a large one would double its memory.
constexpr size_t kMostChunksInGroup = 16;
constexpr size_t kMostSmallGroups = size_t{1} << 16;  // Their tree takes 4 MiB.

// The root of the group that has this chunk. `path` gets the chunk's way there, unless it is null.
Digest GroupRoot(const std::vector<StatusChunk>& chunks, uint64_t group_size, uint64_t chunk_number,
                 std::vector<Digest>* path = nullptr) {
  size_t index = chunk_number % group_size;
  const uint64_t first = chunk_number - index;
  std::array<Digest, kMostChunksInGroup> nodes;
  std::span<Digest> level = std::span(nodes).first(std::min<uint64_t>(group_size, chunks.size() - first));
  std::array<StatusLeaf, kMostChunksInGroup> leaves;
  std::array<ByteView, kMostChunksInGroup> inputs;
  for (size_t i = 0; i < level.size(); ++i) {
    leaves[i] = MakeStatusLeaf(first + i, chunks[first + i]);
    inputs[i] = ByteView(leaves[i].data(), leaves[i].size());
  }
  Sha256Many(std::span(inputs).first(level.size()), level);
  for (; level.size() > 1; level = HashLevel(level), index /= 2) {
    if (path != nullptr && (index ^ 1) < level.size()) path->push_back(level[index ^ 1]);
  }
  return nodes[0];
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
  result.GrowGroups();
  for (uint64_t first = 0; first < expected; first += result.group_size_) result.unhashed_.insert(first);
  result.Root();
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

// The level above the roots of the groups has the roots of groups of twice the size. A single root stays one.
void StatusRegister::GrowGroups() {
  for (; group_size_ < kMostChunksInGroup && chunks_.size() > group_size_ * kMostSmallGroups;
       group_size_ *= 2) {
    if (levels_.size() > 1) levels_.erase(levels_.begin());
  }
}

Digest StatusRegister::Root() {
  GrowGroups();
  std::vector<uint64_t> dirty(unhashed_.begin(), unhashed_.end());
  for (uint64_t& index : dirty) index /= group_size_;
  std::sort(dirty.begin(), dirty.end());
  dirty.erase(std::unique(dirty.begin(), dirty.end()), dirty.end());
  unhashed_.clear();
  for (uint64_t group : dirty) SetNode(0, group, GroupRoot(chunks_, group_size_, group * group_size_));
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
  proof.path.reserve(std::bit_width(chunks_.size()));
  if (group_size_ > 1) GroupRoot(chunks_, group_size_, index, &proof.path);
  index /= group_size_;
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
