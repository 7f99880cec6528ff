#include "identity/commit.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <random>

namespace symbolon::identity {
namespace {

RandomWord Seeded(uint32_t seed) {
  return [engine = std::mt19937(seed)]() mutable { return static_cast<uint32_t>(engine()); };
}

TEST(UniformBelow, ThrowsAwayTheWordsThatWouldMakeABias) {
  // 2^32 mod 3 = 1: one word too many.
  std::vector<uint32_t> words = {0, 0, 4};
  EXPECT_EQ(UniformBelow(3, [&, i = 0u]() mutable { return words[i++]; }), 1u);
  EXPECT_EQ(UniformBelow(1, [] { return 0u; }), 0u);
  EXPECT_EQ(UniformBelow(4, [] { return 7u; }), 3u);
}

TEST(RandomPermutation, EveryOrderIsEquallyLikely) {
  const RandomWord random = Seeded(1);
  std::map<std::vector<uint32_t>, int> counts;
  constexpr int kRounds = 24000;
  for (int i = 0; i < kRounds; ++i) ++counts[RandomPermutation(4, random)];
  ASSERT_EQ(counts.size(), 24u);
  double chi_square = 0;
  for (const auto& [order, n] : counts) chi_square += (n - 1000.0) * (n - 1000.0) / 1000.0;
  EXPECT_LT(chi_square, 49.7);  // 23 degrees of freedom, p = 0.001
}

}  // namespace
}  // namespace symbolon::identity
