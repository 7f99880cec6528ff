#pragma once
// A split-block Bloom filter: a membership test reads only one cache line. It takes 16 bits for each hash, and has a
// false positive rate of about 1 in 800.

#include <array>
#include <cstdint>
#include <vector>

namespace symbolon::office {

class HashFilter {
 public:
  explicit HashFilter(uint64_t hashes) : blocks_(hashes * kBitsPerHash / (8 * sizeof(Block)) + 1) {}

  // The upper 48 bits of a hash must be random.
  void Add(uint64_t hash) {
    Block& block = blocks_[PlaceOf(hash)];
    const uint64_t bits = Mixed(hash);
    for (size_t i = 0; i < kWords; ++i) block.words[i] |= BitOf(bits, i);
  }
  void Prefetch(uint64_t hash) const { __builtin_prefetch(&blocks_[PlaceOf(hash)]); }
  bool MayHave(uint64_t hash) const {
    const Block& block = blocks_[PlaceOf(hash)];
    const uint64_t bits = Mixed(hash);
    uint32_t missing = 0;
    for (size_t i = 0; i < kWords; ++i) missing |= BitOf(bits, i) & ~block.words[i];
    return missing == 0;
  }

 private:
  static constexpr uint64_t kBitsPerHash = 16;
  static constexpr size_t kWords = 8;
  struct alignas(32) Block {
    std::array<uint32_t, kWords> words{};
  };

  static uint64_t Mixed(uint64_t hash) { return (hash ^ hash >> 32) * 0x9e3779b97f4a7c15 >> 24; }
  static uint32_t BitOf(uint64_t bits, size_t word) { return uint32_t{1} << (bits >> (5 * word) & 31); }
  size_t PlaceOf(uint64_t hash) const { return (hash >> 32) * blocks_.size() >> 32; }

  std::vector<Block> blocks_;
};

}  // namespace symbolon::office
