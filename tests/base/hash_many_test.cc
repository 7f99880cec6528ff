#include "base/hash_many.h"

#include <gtest/gtest.h>
#include <openssl/hmac.h>
#include <openssl/sha.h>

#include <random>
#include <vector>

namespace symbolon {
namespace {

// Every length up to four blocks of SHA-256, which covers the edges of two blocks of SHA-512 too.
constexpr size_t kLongest = 260;

class HashMany : public testing::TestWithParam<HashEngine> {
 protected:
  void SetUp() override {
    if (!IsAvailable(GetParam())) GTEST_SKIP() << "This processor lacks the engine.";
    for (char& byte : text_) byte = static_cast<char>(random_());
  }

  ByteView Draw(size_t length) { return ByteView(text_).substr(random_() % 1000, length); }

  void ExpectAsOpenSsl(const std::vector<ByteView>& inputs) const {
    const Secret<32> key(Digest{9, 8, 7});
    // The additional element shows a write past the end.
    std::vector<Digest> hashes(inputs.size() + 1), chosen = hashes, macs = hashes;
    Sha256Many(GetParam(), inputs, hashes);
    Sha256Many(inputs, chosen);
    TruncatedHmacSha512Many(GetParam(), key, inputs, macs[0].data());
    ASSERT_EQ(chosen, hashes);
    ASSERT_EQ(hashes.back(), Digest{});
    ASSERT_EQ(macs.back(), Digest{});
    for (size_t i = 0; i < inputs.size(); ++i) {
      Digest hash{};
      SHA256(Data(inputs[i]), inputs[i].size(), hash.data());
      ASSERT_EQ(hashes[i], hash) << inputs[i].size() << " bytes at " << i << " of " << inputs.size();
      std::array<uint8_t, SHA512_DIGEST_LENGTH> mac{};
      HMAC(EVP_sha512(), key.data(), static_cast<int>(key.size()), Data(inputs[i]), inputs[i].size(),
           mac.data(), nullptr);
      ASSERT_EQ(View(macs[i]), View(mac).substr(0, sizeof(Digest))) << inputs[i].size() << " bytes at " << i;
    }
  }

  std::mt19937 random_{115};
  Bytes text_ = Bytes(80'000, '\0');
};

TEST_P(HashMany, EqualsOpenSslForEveryCountAndLength) {
  for (size_t length = 0; length <= kLongest; ++length) {
    std::vector<ByteView> inputs;
    for (size_t count = 0; count <= 34; ++count, inputs.push_back(Draw(length)))
      ASSERT_NO_FATAL_FAILURE(ExpectAsOpenSsl(inputs));
  }
}

// The library's queue has 128 or 256 places.
TEST_P(HashMany, EqualsOpenSslForMixedLengths) {
  for (const size_t count : {2, 15, 16, 17, 127, 128, 129, 255, 256, 257, 1000}) {
    std::vector<ByteView> inputs(count);
    for (ByteView& input : inputs) input = Draw(1 + random_() % kLongest);
    ASSERT_NO_FATAL_FAILURE(ExpectAsOpenSsl(inputs));
    for (const size_t length : {59'999, 60'000, 60'001, 65'535, 65'536, 0}) {
      inputs[0] = Draw(length);
      ASSERT_NO_FATAL_FAILURE(ExpectAsOpenSsl(inputs));
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Engines, HashMany,
                         testing::Values(HashEngine::kOneByOne, HashEngine::kAvx2, HashEngine::kAvx512));

// An engine that disagrees with OpenSSL is switched off, and the tests above would then be skipped.
TEST(HashEngines, AreUsedWhereTheProcessorHasThem) {
#if __has_include(<intel-ipsec-mb.h>)
  EXPECT_EQ(IsAvailable(HashEngine::kAvx2), __builtin_cpu_supports("avx2") && __builtin_cpu_supports("aes"));
  EXPECT_EQ(IsAvailable(HashEngine::kAvx512),
            __builtin_cpu_supports("avx512bw") && __builtin_cpu_supports("aes"));
#endif
  EXPECT_TRUE(IsAvailable(HashEngine::kOneByOne));
}

}  // namespace
}  // namespace symbolon
