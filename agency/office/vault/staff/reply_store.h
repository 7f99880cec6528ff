#pragma once
// Stores the encrypted replies to requests that have an idempotency key, in a vault or in a file of their own.

#include <absl/status/statusor.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "base/bytes.h"
#include "office/vault/base/vault_base.h"

namespace symbolon::office {

struct StoredReply {
  Bytes sealed;
  uint64_t until_ms = 0;
};

// It has a connection of its own, so it may outlive the vault. Not thread-safe.
class ReplyStore {
 public:
  // These create the table if it is missing, and remove the replies that have expired.
  static absl::StatusOr<ReplyStore> InFile(const std::string& file);
  static absl::StatusOr<ReplyStore> InVault(VaultBase& vault);

  // Returns the reply under this key, even if it has expired.
  absl::StatusOr<std::optional<StoredReply>> Get(ByteView key);
  // Prefetches what Get will read (Database::Expect).
  void Expect(ByteView key);
  // Stores a reply, unless the key has one.
  absl::Status Add(ByteView key, ByteView sealed, uint64_t until_ms);
  absl::Status RemoveExpired(uint64_t now_ms);

  absl::StatusOr<Transaction> Begin() { return Transaction::Begin(*database_); }
  ReadScope CacheReads() { return ReadScope(*database_); }
  // After a re-keying, CheckKey and all writes fail with KeyIsReplaced until BindKey gets the new key.
  absl::Status CheckKey() { return database_->CheckKey(); }
  void BindKey(const VaultKey& key) { database_->BindKey(key.Mark()); }

 private:
  explicit ReplyStore(std::unique_ptr<Database> database) : database_(std::move(database)) {}
  static absl::StatusOr<ReplyStore> In(std::unique_ptr<Database> database);

  std::unique_ptr<Database> database_;
};

}  // namespace symbolon::office
