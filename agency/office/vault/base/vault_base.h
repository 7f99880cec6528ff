#pragma once
// The lowest layer of a vault: its database and its keys. vault.h describes the layers.

#include <absl/status/statusor.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "office/vault/base/merged_vault.h"
#include "office/vault/base/vault_key.h"
#include "office/vault/database/database.h"
#include "office/vault/database/read_scope.h"

namespace symbolon::office {

class VaultStorage;

class VaultBase {
 public:
  VaultBase(const VaultBase&) = delete;
  VaultBase& operator=(const VaultBase&) = delete;

  VaultStorage& storage() { return *storage_; }
  const VaultKey& key() const { return key_; }
  const std::string& file() const { return database_->file(); }
  bool is_on_server() const { return database_->is_server(); }
  // Names the file that lists erasures outside the vault (records/recovery_notes.h).
  const std::string& erasures_file() const { return erasures_file_; }

  // Begins a transaction, so that several changes reach the disk together. They must erase nothing.
  absl::StatusOr<Transaction> Begin() { return Transaction::Begin(*database_); }
  absl::Status InOneCommit(const std::function<void()>& work);
  ReadScope CacheReads() { return ReadScope(*database_); }
  // Database describes these three.
  absl::Status AwaitStandby() { return database_->AwaitStandby(); }
  absl::StatusOr<bool> TakeTurn(bool waits) { return database_->TakeTurn(waits); }
  void EndTurn() { database_->EndTurn(); }

  // Returns the vaults that were merged into this one.
  const std::vector<MergedVault>& merged() const { return merged_; }
  // Call this after a merge was rolled back. VaultWithRecords::Reload reads those again that were committed.
  void ForgetMergesAfter(size_t count) {
    while (merged_.size() > count) merged_.pop_back();
  }

 protected:
  VaultBase(std::unique_ptr<Database> database, VaultKey key);
  ~VaultBase();

  std::unique_ptr<Database> database_;
  VaultKey key_;
  std::vector<MergedVault> merged_;
  std::string erasures_file_;

 private:
  std::unique_ptr<VaultStorage> storage_;
};

}  // namespace symbolon::office
