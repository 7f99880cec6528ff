#include "client/documents/chip/active_authentication.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>

#include "base/text_encoding.h"
#include "client/json.h"
#include "tests/client/documents/chip_responses.h"

namespace symbolon::documents::passports {
namespace {

// `bit_step` says which bits of the response are changed, one at a time.
void ExpectOnlyThisPasses(const Bytes& dg15, const Bytes& challenge, const Bytes& response, size_t bit_step) {
  const auto flipped = [](Bytes bytes, size_t bit) {
    bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ (1 << (bit % 8)));
    return bytes;
  };
  EXPECT_EQ(VerifyChipResponse(dg15, challenge, response), absl::OkStatus());
  EXPECT_EQ(VerifyChipResponse(dg15, challenge, response + "\x90" + '\0'), absl::OkStatus());
  for (size_t bit = 0; bit < 8 * challenge.size(); bit += bit_step)
    EXPECT_TRUE(absl::IsUnauthenticated(VerifyChipResponse(dg15, flipped(challenge, bit), response))) << bit;
  // In DER, a changed length can make the response look cut.
  for (size_t bit = 0; bit < 8 * response.size(); bit += bit_step) {
    const absl::Status changed = VerifyChipResponse(dg15, challenge, flipped(response, bit));
    EXPECT_TRUE(absl::IsUnauthenticated(changed) || (bit < 32 && absl::IsOutOfRange(changed))) << bit;
  }
  EXPECT_EQ(VerifyChipResponse(dg15, challenge, response + "\x62\x82"), absl::OkStatus());
  const Bytes cut = response.substr(0, response.size() - 25);
  for (const Bytes& other : {Bytes(), response.substr(0, response.size() - 1), cut, cut + "\x90" + '\0'})
    EXPECT_TRUE(absl::IsOutOfRange(VerifyChipResponse(dg15, challenge, other))) << other.size();
}

class RsaChip : public testing::Test {
 protected:
  absl::Status Verify(const Bytes& block) const {
    return VerifyChipResponse(dg15_, kChallenge, RsaResponse(key_, block));
  }

  const Key key_ = RsaKey();
  const Bytes dg15_ = DataGroup15(key_);
  const size_t size_ = static_cast<size_t>(EVP_PKEY_get_size(key_.get()));
};

TEST_F(RsaChip, RespondsWithEachHashOfDoc9303) {
  for (const auto& [trailer, hash_bytes] : {std::pair<Bytes, size_t>("\xbc", 20),
                                            {"\x38\xcc", 28},
                                            {"\x34\xcc", 32},
                                            {"\x36\xcc", 48},
                                            {"\x35\xcc", 64}})
    ExpectOnlyThisPasses(dg15_, kChallenge, RsaResponse(key_, Iso9796Block(size_, trailer, hash_bytes)), 97);
}

TEST_F(RsaChip, MaySendTheModulusMinusItsSignature) {
  Bytes response = RsaResponse(key_, Iso9796Block(size_, "\xbc", 20));
  BIGNUM* read = nullptr;
  EVP_PKEY_get_bn_param(key_.get(), OSSL_PKEY_PARAM_RSA_N, &read);
  const Owned<BIGNUM, BN_free> rest(read),
      signature(BN_bin2bn(Data(response), static_cast<int>(size_), nullptr));
  BN_sub(rest.get(), rest.get(), signature.get());
  BN_bn2binpad(rest.get(), Out(response), static_cast<int>(size_));
  ExpectOnlyThisPasses(dg15_, kChallenge, response, 97);
}

TEST_F(RsaChip, MayPadItsHeaderOrBeginWithAZero) {
  EXPECT_EQ(Verify("\x6b\xbb\xba" + Iso9796Block(size_ - 2, "\xbc", 20).substr(1)), absl::OkStatus());
  EXPECT_EQ(Verify('\0' + Iso9796Block(size_ - 1, "\xbc", 20)), absl::OkStatus());
}

TEST_F(RsaChip, MustSignAWholeBlockOfTheRightForm) {
  const Bytes block = Iso9796Block(size_, "\xbc", 20);
  for (const Bytes& other : {'\x4a' + block.substr(1), Bytes(5, '\0') + Iso9796Block(size_ - 5, "\xbc", 20),
                             Iso9796Block(size_, "\x31\xcc", 20), Iso9796Block(size_, "\x34\xcc", 20)})
    EXPECT_TRUE(absl::IsUnauthenticated(Verify(other))) << ToHex(other);
}

TEST(EcdsaChip, RespondsInPlainFormOrInDer) {
  for (const auto& [curve, hash] : {std::pair("P-256", EVP_sha256()),
                                    {"brainpoolP224r1", EVP_sha224()},
                                    {"brainpoolP320r1", EVP_sha256()},
                                    {"P-384", EVP_sha384()},
                                    {"P-521", EVP_sha512()}}) {
    const Key key = EcKey(curve);
    for (const Bytes& response : {EcdsaResponse(key, hash), EcdsaResponseInDer(key, hash)})
      ExpectOnlyThisPasses(DataGroup15(key), kChallenge, response, 401);
  }
  EXPECT_TRUE(absl::IsUnauthenticated(VerifyChipResponse(DataGroup15(EcKey()), kChallenge, Bytes(64, '\0'))));
}

TEST(ChipKey, ThatCannotBeUsedShowsNoForgery) {
  const Key weak(EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", size_t{512}), EVP_PKEY_free);
  const Key other_kind(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"), EVP_PKEY_free);
  const Bytes response = RsaResponse(weak, Iso9796Block(64, "\xbc", 20));
  for (const Bytes& dg15 :
       {DataGroup15(weak), DataGroup15(other_kind), Tlv('\x6f', "no key"), Tlv('\x6f', "")})
    EXPECT_TRUE(absl::IsUnimplemented(VerifyChipResponse(dg15, kChallenge, response)));
}

// The variable names a JSON file with an array of objects. Each has `dg15`, `challenge` and `response` in hexadecimal.
// The tests of the projects gmrtd and pymrtd have five such responses of real passports.
TEST(RealChips, PassOnlyWithTheirOwnChallengeAndEveryBit) {
  const char* const file = std::getenv("SYMBOLON_CHIP_RESPONSES");
  if (file == nullptr) GTEST_SKIP() << "SYMBOLON_CHIP_RESPONSES is not set";
  const Json responses = Json::parse(std::ifstream(file));
  ASSERT_FALSE(responses.empty());
  for (const Json& one : responses) {
    const auto bytes = [&](const char* name) { return FromHex(one.at(name).get<std::string>()).value(); };
    ExpectOnlyThisPasses(bytes("dg15"), bytes("challenge"), bytes("response"), 1);
  }
}

}  // namespace
}  // namespace symbolon::documents::passports
