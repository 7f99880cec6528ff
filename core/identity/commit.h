#pragma once
// The records of a batch are shuffled, so that their positions say nothing about their order in the register.

#include <cstdint>
#include <functional>
#include <vector>

namespace symbolon::identity {

// A source of uniformly random 32-bit words. A real batch needs libsodium's generator (randombytes_random).
using RandomWord = std::function<uint32_t()>;

// A uniformly random number below `bound`, which must be at least 1.
uint32_t UniformBelow(uint32_t bound, const RandomWord& random);

// The numbers 0..count-1 in a random order. All orders are equally likely (Fisher-Yates; Knuth, TAOCP
// volume 2, 3.4.2, algorithm P).
std::vector<uint32_t> RandomPermutation(uint32_t count, const RandomWord& random);

}  // namespace symbolon::identity
