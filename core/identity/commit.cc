#include "identity/commit.h"

#include <utility>

namespace symbolon::identity {

uint32_t UniformBelow(uint32_t bound, const RandomWord& random) {
  // A plain remainder would favour small numbers, because 2^32 need not be a multiple of `bound`. Without the
  // lowest 2^32 mod `bound` words all remainders are equally likely.
  const uint32_t surplus = -bound % bound;
  uint32_t word = random();
  while (word < surplus) word = random();
  return word % bound;
}

std::vector<uint32_t> RandomPermutation(uint32_t count, const RandomWord& random) {
  std::vector<uint32_t> order(count);
  for (uint32_t i = 0; i < count; ++i) order[i] = i;
  for (uint32_t i = count; i > 1; --i) std::swap(order[i - 1], order[UniformBelow(i, random)]);
  return order;
}

}  // namespace symbolon::identity
