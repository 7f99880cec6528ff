// A table must accept exactly what libsodium accepts.

#include "base/verifying_table.h"

#include <gtest/gtest.h>
#include <sodium.h>

#include <algorithm>
#include <string>

#include "base/sha256.h"

namespace symbolon {
namespace {

using Scalar = std::array<uint8_t, 32>;

SigningKey NumberedKey(int number) {
  return SigningKey::FromSeed(Secret<32>(Sha256(std::to_string(number))));
}

bool SodiumAccepts(const PublicKey& key, ByteView message, const Signature& signature) {
  return crypto_sign_verify_detached(signature.data(), Data(message), message.size(), key.data()) == 0;
}

TEST(VerifyingTable, AcceptsGoodSignaturesOfTheirMessageOnly) {
  for (int k = 0; k < 32; ++k) {
    const SigningKey key = NumberedKey(k);
    const VerifyingTable table = VerifyingTable::For(key.public_key()).value();
    for (size_t length = 0; length < 32; ++length) {
      const Bytes message(length * length, 'm');
      EXPECT_TRUE(table.Accepts(message, View(key.Sign(message)))) << k << " " << length;
      EXPECT_FALSE(table.Accepts(message + "m", View(key.Sign(message))));
    }
  }
}

TEST(VerifyingTable, RefusesEveryChangedBit) {
  const SigningKey key = NumberedKey(1);
  const VerifyingTable table = VerifyingTable::For(key.public_key()).value();
  for (size_t bit = 0; bit < 512; ++bit) {
    Signature signature = key.Sign("m");
    signature[bit / 8] ^= 1 << bit % 8;
    EXPECT_FALSE(table.Accepts("m", View(signature))) << bit;
  }
  EXPECT_FALSE(table.Accepts("m", "short"));
}

// What only the owner of a key can make. Its secret scalar is 1 here.
TEST(VerifyingTable, AgreesWithLibsodiumOnCraftedSignatures) {
  const Scalar one = {1}, zero = {};
  PublicKey key;
  ASSERT_EQ(crypto_scalarmult_ed25519_base_noclamp(key.data(), one.data()), 0);
  const VerifyingTable table = VerifyingTable::For(key).value();
  const auto sign = [&](const PublicKey& r, const Scalar& nonce) {
    const Bytes hashed = Bytes(View(r)) + Bytes(View(key)) + "m";
    Signature signature;
    Scalar k;
    crypto_hash_sha512(signature.data(), Data(hashed), hashed.size());
    crypto_core_ed25519_scalar_reduce(k.data(), signature.data());
    std::copy(r.begin(), r.end(), signature.begin());
    crypto_core_ed25519_scalar_add(&signature[32], nonce.data(), k.data());
    return signature;
  };
  const auto expect = [&](bool good, const Signature& signature, const char* what) {
    EXPECT_EQ(SodiumAccepts(key, "m", signature), good) << what;
    EXPECT_EQ(table.Accepts("m", View(signature)), good) << what;
  };
  expect(true, sign(key, one), "an ordinary one");
  expect(false, sign({1}, zero), "R is the neutral point");

  const PublicKey of_order_four = {};
  PublicKey mixed;
  ASSERT_EQ(crypto_core_ed25519_add(mixed.data(), key.data(), of_order_four.data()), 0);
  expect(false, sign(mixed, one), "good only with the cofactor");
  EXPECT_FALSE(VerifyingTable::For(mixed).has_value());
  EXPECT_FALSE(VerifyingTable::For(of_order_four).has_value());

  Signature unreduced = sign(key, one);
  Scalar order;
  crypto_core_ed25519_scalar_negate(order.data(), one.data());
  sodium_increment(order.data(), order.size());
  sodium_add(&unreduced[32], order.data(), order.size());
  expect(false, unreduced, "S + L");
}

TEST(VerifyingTable, KeysThatSignOftenAreNotConfused) {
  const SigningKey first = NumberedKey(1), second = NumberedKey(2);
  for (int i = 0; i < 40; ++i) {
    const std::string message = std::to_string(i);
    EXPECT_TRUE(VerifySignature(first.public_key(), message, first.Sign(message)));
    EXPECT_TRUE(VerifySignature(second.public_key(), message, second.Sign(message)));
    EXPECT_FALSE(VerifySignature(second.public_key(), message, first.Sign(message)));
  }
}

}  // namespace
}  // namespace symbolon
