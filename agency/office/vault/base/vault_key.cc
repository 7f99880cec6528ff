#include "office/vault/base/vault_key.h"

#include <fmt/format.h>

#include <cstring>
#include <optional>

#include "base/ed25519.h"
#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "office/passphrase_lock.h"

namespace symbolon::office {
namespace {

constexpr size_t kSealNonce = crypto_aead_xchacha20poly1305_ietf_NPUBBYTES;
constexpr size_t kSealTag = crypto_aead_xchacha20poly1305_ietf_ABYTES;
static_assert(VaultKey::kSealBytes == kSealNonce + kSealTag);

enum Lock : uint8_t { kKeyFile = 1, kPassphrase = 2 };

Bytes SealBytes(const Secret<32>& key, ByteView about, ByteView plain,
                const VaultKey::Nonce& fresh = VaultKey::DrawNonces(1).front()) {
  Bytes sealed(kSealNonce + plain.size() + kSealTag, '\0');
  auto* const nonce = reinterpret_cast<unsigned char*>(sealed.data());
  std::memcpy(nonce, fresh.data(), kSealNonce);
  crypto_aead_xchacha20poly1305_ietf_encrypt(nonce + kSealNonce, nullptr, Data(plain), plain.size(),
                                             Data(about), about.size(), nullptr, nonce, key.data());
  return sealed;
}

std::optional<Bytes> UnsealBytes(const Secret<32>& key, ByteView about, ByteView sealed) {
  if (sealed.size() < kSealNonce + kSealTag) return std::nullopt;
  Bytes plain(sealed.size() - kSealNonce - kSealTag, '\0');
  const ByteView box = sealed.substr(kSealNonce);
  if (crypto_aead_xchacha20poly1305_ietf_decrypt(reinterpret_cast<unsigned char*>(plain.data()), nullptr,
                                                 nullptr, Data(box), box.size(), Data(about), about.size(),
                                                 Data(sealed), key.data()) != 0) {
    return std::nullopt;
  }
  return plain;
}

// The lowest `bits` of a keyed hash. SQLite keeps small integers in fewer bytes.
uint64_t HashOf(const Secret<32>& key, ByteView data, int bits) {
  uint64_t hash = 0;
  unsigned char out[crypto_generichash_BYTES_MIN];
  crypto_generichash(out, sizeof out, Data(data), data.size(), key.data(), key.size());
  for (size_t i = 0; i < sizeof hash; ++i) hash = hash << 8 | out[i];
  return hash & ((uint64_t{1} << bits) - 1);
}

// Every search word is wrapped once for each re-keying, and SipHash costs far less than BLAKE2b.
uint64_t ShortHashOf(const Secret<32>& key, uint64_t value, int bits) {
  std::array<unsigned char, crypto_shorthash_BYTES> in{}, out{};
  for (size_t i = in.size(); i-- > 0; value >>= 8) in[i] = static_cast<unsigned char>(value);
  crypto_shorthash(out.data(), in.data(), in.size(), key.data());
  for (const unsigned char byte : out) value = value << 8 | byte;
  return value & ((uint64_t{1} << bits) - 1);
}

Bytes AboutSealed(std::optional<VaultKey::Sealed> what, uint64_t number) {
  Writer about;
  if (what) about.U8(static_cast<uint8_t>(*what));
  return about.U64(number).Take();
}

absl::StatusOr<Secret<32>> FromKeyFile(const std::string& file) {
  ASSIGN_OR_RETURN(const SigningKey key, files::ReadKeyFile(file));
  if (!key.has_seed()) return absl::InvalidArgumentError(file + ": the key of a vault cannot lie on a token");
  return key.Seed();
}

}  // namespace

VaultKey::VaultKey(Secret<32> key, std::shared_ptr<const VaultKey> former)
    : former_(std::move(former)),
      key_(std::move(key)),
      records_(Derived(kRecords)),
      numbers_(Derived(kNumbers)),
      words_(Derived(kWords)) {}

Secret<32> VaultKey::Derived(Purpose purpose) const {
  Secret<32> derived;
  crypto_kdf_derive_from_key(derived.data(), derived.size(), purpose, "symbolon", key_.data());
  if (!former_ || purpose == kNumbers || purpose == kWords) return derived;
  // A merged vault's key gets the same successor as ours, because their hashes share columns. Seals and signatures must differ.
  Secret<32> own;
  crypto_generichash(own.data(), own.size(), first().key_.data(), key_.size(), derived.data(),
                     derived.size());
  return own;
}

Bytes VaultKey::Unlocked() const {
  Bytes all;
  for (const VaultKey* key = this; key != nullptr; key = key->former()) all.append(key_.size(), '\0');
  size_t at = all.size();
  for (const VaultKey* key = this; key != nullptr; key = key->former()) {
    at -= key_.size();
    std::memcpy(&all[at], key->key_.data(), key_.size());
  }
  return all;
}

Bytes VaultKey::SealedWith(const Secret<32>& outer, ByteView about) const {
  Bytes all = Unlocked();
  const WipeOnExit wipe(all);
  return SealBytes(outer, about, all);
}

bool VaultKey::NeedsPassphrase(ByteView locked) {
  return locked.starts_with(static_cast<char>(kPassphrase));
}

absl::StatusOr<Bytes> VaultKey::LockWithFile(const std::string& key_file) const {
  if (!files::FileExists(key_file)) {
    RETURN_IF_ERROR(files::WriteKeyFile(key_file, SigningKey::FromSeed(Secret<32>::Random())));
  }
  ASSIGN_OR_RETURN(const Secret<32> outer, FromKeyFile(key_file));
  return Writer().U8(kKeyFile).Raw(SealedWith(outer, "")).Take();
}

absl::StatusOr<Bytes> VaultKey::LockWithPassphrase(ByteView passphrase) const {
  ASSIGN_OR_RETURN(const SaltedKey outer, NewPassphraseKey(passphrase));
  return Writer().U8(kPassphrase).Raw(outer.salt).Raw(SealedWith(outer.key, "")).Take();
}

absl::StatusOr<VaultKey> VaultKey::Unlock(ByteView locked, const Opener& opener) {
  Reader in(locked, "key of the vault");
  const bool has_passphrase = in.U8("lock") == kPassphrase;
  const ByteView salt = in.Raw(has_passphrase ? kPassphraseSaltBytes : 0, "salt");
  const ByteView sealed = in.Raw(in.remaining(), "key");
  std::optional<VaultKey> key;
  const auto opens = [&](const Secret<32>& outer) -> absl::StatusOr<bool> {
    key = From(UnsealBytes(outer, "", sealed));
    return key.has_value();
  };
  if (has_passphrase) {
    RETURN_IF_ERROR(in.status());
    ASSIGN_OR_RETURN(std::string passphrase, opener.ask_passphrase());
    const WipeOnExit wipe(passphrase);
    RETURN_IF_ERROR(TryPassphraseKeys(passphrase, salt, opens).status());
    if (key) return *std::move(key);
    return WithReason(absl::InvalidArgumentError("this is not the passphrase of the vault"),
                      "wrong_passphrase");
  }
  ASSIGN_OR_RETURN(const Secret<32> outer, FromKeyFile(opener.key_file));
  RETURN_IF_ERROR(opens(outer).status());
  if (key) return *std::move(key);
  return absl::InvalidArgumentError(
      opener.key_file +
      " is the key of another vault: put back the one that was beside this vault. A database from before a "
      "new key or passphrase needs the key file of that time");
}

std::optional<VaultKey> VaultKey::From(std::optional<Bytes> plain) {
  if (!plain || plain->empty() || plain->size() % Secret<32>::size() != 0) return std::nullopt;
  const WipeOnExit wipe(*plain);
  std::shared_ptr<const VaultKey> newest;
  for (size_t at = 0; at < plain->size(); at += Secret<32>::size()) {
    Secret<32> key;
    std::memcpy(key.data(), plain->data() + at, key.size());
    newest = std::make_shared<VaultKey>(VaultKey(std::move(key), newest));
  }
  return newest->Clone();
}

Bytes VaultKey::SealKey(uint64_t number, const VaultKey& other) const {
  return other.SealedWith(records_, AboutSealed(Sealed::kMergedKey, number));
}

std::optional<VaultKey> VaultKey::UnsealKey(uint64_t number, ByteView sealed) const {
  return From(Unseal(Sealed::kMergedKey, number, sealed));
}

std::vector<VaultKey::Nonce> VaultKey::DrawNonces(size_t count) {
  std::vector<Nonce> nonces(count);
  randombytes_buf(nonces.data(), count * sizeof(Nonce));
  return nonces;
}

Bytes VaultKey::Seal(uint64_t id, ByteView plain, const Nonce& nonce) const {
  return SealBytes(records_, Writer().U64(id).bytes(), plain, nonce);
}

absl::StatusOr<Bytes> VaultKey::Unseal(uint64_t id, ByteView sealed) const {
  std::optional<Bytes> plain = UnsealBytes(records_, Writer().U64(id).bytes(), sealed);
  if (plain) return *std::move(plain);
  return absl::DataLossError(
      fmt::format("record {} of the vault was damaged or changed: restore a backup of the vault", id));
}

Bytes VaultKey::Seal(Sealed what, uint64_t number, ByteView plain) const {
  return SealBytes(records_, AboutSealed(what, number), plain);
}

std::optional<Bytes> VaultKey::Unseal(Sealed what, uint64_t number, ByteView sealed) const {
  return UnsealBytes(records_, AboutSealed(what, number), sealed);
}

std::optional<Bytes> VaultKey::Reseal(std::optional<Sealed> what, uint64_t before, uint64_t after,
                                      ByteView sealed) const {
  std::optional<Bytes> plain = UnsealBytes(former_->records_, AboutSealed(what, before), sealed);
  if (!plain) return std::nullopt;
  const WipeOnExit wipe(*plain);
  if (const auto merged = what == Sealed::kMergedKey ? From(plain) : std::nullopt)
    return SealKey(after, VaultKey(key_.Clone(), std::make_shared<VaultKey>(merged->Clone())));
  return SealBytes(records_, AboutSealed(what, after), *plain);
}

// Two hashes that differ only in their last bit still do so afterwards, as DoubtKey needs.
uint64_t VaultKey::WrapNumberHash(uint64_t hash) const {
  return ShortHashOf(numbers_, hash >> 1, 63) ^ (hash & 1);
}

uint64_t VaultKey::WrapWordHash(uint64_t hash) const {
  return ShortHashOf(words_, hash, 48);
}

uint64_t VaultKey::NumberHash(ByteView number) const {
  return former_ ? WrapNumberHash(former_->NumberHash(number)) : HashOf(numbers_, number, 63);
}

uint64_t VaultKey::WordHash(ByteView word) const {
  return former_ ? WrapWordHash(former_->WordHash(word)) : HashOf(words_, word, 48);
}

}  // namespace symbolon::office
