#include "base/ed25519.h"

#include <absl/base/thread_annotations.h>
#include <sodium.h>

#include <cstring>
#include <mutex>
#include <utility>

#include "base/memo.h"

namespace symbolon {

struct SigningKey::Outside {
  std::mutex mutex;
  std::unique_ptr<OutsideSigner> signer ABSL_GUARDED_BY(mutex);
  absl::Status failure ABSL_GUARDED_BY(mutex);
};

SigningKey SigningKey::FromSeed(const Secret<32>& seed) {
  SigningKey key;
  crypto_sign_seed_keypair(key.public_key_.data(), key.secret_.data(), seed.data());
  return key;
}

SigningKey SigningKey::FromOutside(const PublicKey& public_key, std::unique_ptr<OutsideSigner> signer) {
  SigningKey key;
  key.public_key_ = public_key;
  key.outside_ = std::make_shared<Outside>();
  const std::lock_guard lock(key.outside_->mutex);
  key.outside_->signer = std::move(signer);
  return key;
}

Signature SigningKey::Sign(ByteView message) const {
  Signature s;
  if (outside_ == nullptr) {
    crypto_sign_detached(s.data(), nullptr, Data(message), message.size(), secret_.data());
    return s;
  }
  const std::lock_guard lock(outside_->mutex);
  absl::StatusOr<Signature> made = outside_->signer->Sign(message);
  if (made.ok() && !VerifySignature(public_key_, message, *made)) {
    made = absl::FailedPreconditionError("the token's signature does not fit its public key");
  }
  outside_->failure = made.status();
  return made.value_or(Signature{});
}

absl::Status SigningKey::Failure() const {
  if (outside_ == nullptr) return absl::OkStatus();
  const std::lock_guard lock(outside_->mutex);
  return outside_->failure;
}

Secret<32> SigningKey::Seed() const {
  Secret<32> seed;
  crypto_sign_ed25519_sk_to_seed(seed.data(), secret_.data());
  return seed;
}

bool VerifySignature(const PublicKey& key, ByteView message, ByteView signature) {
  return signature.size() == crypto_sign_BYTES &&
         crypto_sign_verify_detached(Data(signature), Data(message), message.size(), key.data()) == 0;
}

bool IsRegistrable(const PublicKey& key) {
  // Whenever a registry is read, all its keys are checked, and each costs about as much as a signature.
  constexpr size_t kRememberedKeys = 8192;
  static auto* const valid = new Memo<bool>(kRememberedKeys);
  return valid->Get(key, [&] { return crypto_core_ed25519_is_valid_point(key.data()) == 1; });
}

absl::StatusOr<PublicKey> PublicKeyFromBytes(ByteView bytes) {
  PublicKey key;
  if (bytes.size() != key.size()) return absl::InvalidArgumentError("a public key has 32 bytes");
  std::memcpy(key.data(), bytes.data(), key.size());
  return key;
}

}  // namespace symbolon
