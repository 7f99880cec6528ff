#pragma once
// Finds the keys that a file repeats. It does not keep the keys, only the line and a keyed fingerprint of 16
// bytes for each (SipHash-2-4-128). So a file of millions of rows fits in memory, and a memory dump shows no
// personal numbers.

#include <absl/container/flat_hash_map.h>

#include <array>

#include "base/bytes.h"

namespace symbolon::office {

using FingerprintKey = std::array<uint8_t, 16>;

// Not thread-safe. In a file of n rows, two different keys are taken for the same one with a probability of
// n^2 / 2^129.
class KeyIndex {
 public:
  // `key` must be random and new for each file.
  explicit KeyIndex(const FingerprintKey& key) : key_(key) {}

  // The line with which the same bytes were inserted first: `line` itself if they are new.
  uint64_t Insert(ByteView value, uint64_t line);

 private:
  using Fingerprint = std::array<uint8_t, 16>;

  FingerprintKey key_;
  absl::flat_hash_map<Fingerprint, uint64_t> lines_;
};

}  // namespace symbolon::office
