#pragma once
// The key of a vault. It seals what the vault holds about people, and hides their numbers and names so that they can still be
// found.

#include <absl/status/statusor.h>

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/secret.h"

namespace symbolon::office {

class VaultKey;

// What opens a vault: a passphrase if the office has set one, else a key file.
struct Opener {
  std::string key_file;
  std::function<absl::StatusOr<std::string>()> ask_passphrase;
  const VaultKey* known = nullptr;  // instead of both: the key of an earlier opening
  std::function<void(const std::string&)>
      on_upgrade{};  // gets the progress of a long upgrade, on another thread
};

class VaultKey {
 public:
  static VaultKey New() { return VaultKey(Secret<32>::Random()); }
  VaultKey Clone() const { return VaultKey(key_.Clone(), former_); }

  // Returns a new key that replaces this one. It knows all its predecessors, and they know nothing of it.
  VaultKey Next() const { return VaultKey(Secret<32>::Random(), std::make_shared<VaultKey>(Clone())); }
  const VaultKey* former() const { return former_.get(); }
  // Use the vault's first key for a hash that re-keying cannot reach: in a file, in a sealed value, or at a partner.
  const VaultKey& first() const { return former_ ? former_->first() : *this; }
  // Tells the keys of one vault apart. The first has 0.
  uint64_t Mark() const { return former_ ? NumberHash("mark of the key") : 0; }

  // The key as the vault stores it. The key file is made if there is none; its folder must exist.
  absl::StatusOr<Bytes> LockWithFile(const std::string& key_file) const;
  absl::StatusOr<Bytes> LockWithPassphrase(ByteView passphrase) const;
  // InvalidArgument when it is the wrong passphrase or file.
  static absl::StatusOr<VaultKey> Unlock(ByteView locked, const Opener& opener);
  static bool NeedsPassphrase(ByteView locked);
  // Returns this key after all its predecessors, in the clear. The caller must encrypt and wipe them.
  Bytes Unlocked() const;
  // Reads and wipes those bytes. Returns nothing if they are no keys.
  static std::optional<VaultKey> From(std::optional<Bytes> plain);

  static constexpr size_t kSealBytes = 40;  // Sealing adds so many.

  // A batch saves system calls by drawing its nonces together. Use each of them once, and keep none for later.
  using Nonce = std::array<uint8_t, crypto_aead_xchacha20poly1305_ietf_NPUBBYTES>;
  static std::vector<Nonce> DrawNonces(size_t count);
  // Only this key and this id open it again. DataLoss when somebody has changed it or moved it.
  Bytes Seal(uint64_t id, ByteView plain, const Nonce& nonce = DrawNonces(1).front()) const;
  absl::StatusOr<Bytes> Unseal(uint64_t id, ByteView sealed) const;

  // The same for what is no record. Nothing when somebody has changed it or moved it. The numbers are part of the format.
  enum class Sealed : uint8_t {
    kLogLine = 1,
    kLogHead = 2,
    kReason = 3,
    kStaff = 4,
    kRules = 5,
    kRequest = 6,
    kLetterhead = 7,
    kRefusal = 8,
    kRefusedRow = 9,
    kBackupFailure = 20,
    kFiledNumber = 57,
    kWrittenNumber = 21,
    kOffices = 22,
    kSession = 23,
    kActivity = 24,
    kMerged = 25,
    kMergedKey = 26,
    kPublication = 45,
    kNotice = 27,
    kNoticeContent = 28,
    kDispatch = 29,
    kDispatchHint = 30,
    kPartners = 31,
    kNoticeKeys = 65,
    kMappings = 66,
    kKeptList = 73,
    kDraft = 74,
    kCauseSources = 75,
    kCase = 76,
    kProtected = 40
  };
  Bytes Seal(Sealed what, uint64_t number, ByteView plain) const;
  std::optional<Bytes> Unseal(Sealed what, uint64_t number, ByteView sealed) const;
  // Opens what the former key has sealed under the number `before`, and seals it under `after`. A record has no `what`.
  std::optional<Bytes> Reseal(std::optional<Sealed> what, uint64_t before, uint64_t after,
                              ByteView sealed) const;

  // The key of a vault that was merged into this one.
  Bytes SealKey(uint64_t number, const VaultKey& other) const;
  std::optional<VaultKey> UnsealKey(uint64_t number, ByteView sealed) const;
  // Tells whether both are keys of one vault.
  bool IsSameAs(const VaultKey& other) const {
    return first().NumberHash("") == other.first().NumberHash("");
  }

  // Keyed hashes, by which rows are found. Without the key they tell only which rows have the same number or word.
  uint64_t NumberHash(ByteView number) const;
  uint64_t WordHash(ByteView word) const;
  // These turn a hash of the former key into this key's hash of the same text.
  uint64_t WrapNumberHash(uint64_t hash) const;
  uint64_t WrapWordHash(uint64_t hash) const;
  // Does the same for a NumberHash of the first key.
  uint64_t FromFirstHash(uint64_t hash) const {
    return former_ ? WrapNumberHash(former_->FromFirstHash(hash)) : hash;
  }

  uint64_t FromFirstWordHash(uint64_t hash) const {
    return former_ ? WrapWordHash(former_->FromFirstWordHash(hash)) : hash;
  }
  // For the positions in status lists.
  Secret<32> StatusListSecret() const { return first().Derived(kStatusLists); }
  // Of the key that signs exports of the log.
  Secret<32> LogSeed() const { return Derived(kLog); }
  // Of the first notice key in a vault of an earlier release (notice_keys.h).
  Secret<32> NoticeSeed() const { return Derived(kNotices); }

 private:
  enum Purpose : uint64_t {
    kRecords = 1,
    kNumbers = 2,
    kWords = 3,
    kStatusLists = 4,
    kLog = 5,
    kNotices = 6
  };

  explicit VaultKey(Secret<32> key, std::shared_ptr<const VaultKey> former = nullptr);
  Secret<32> Derived(Purpose purpose) const;
  // Seals this key after all its predecessors.
  Bytes SealedWith(const Secret<32>& outer, ByteView about) const;

  std::shared_ptr<const VaultKey> former_;
  Secret<32> key_;
  Secret<32> records_;
  Secret<32> numbers_;
  Secret<32> words_;
};

}  // namespace symbolon::office
