#pragma once
// Gives the stores of an office's task list a connection of their own. Their transactions are independent of those of the
// vault.

#include <absl/status/statusor.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>

#include "office/vault/base/vault_base.h"
#include "office/vault/tasks/pair_store.h"
#include "office/vault/tasks/print_queue.h"
#include "office/vault/tasks/refusal_store.h"

namespace symbolon::office {

// `vault` must outlive it, and be in no transaction. Not thread-safe.
class TaskLists {
 public:
  // Connects, and destroys the items that are too old.
  static absl::StatusOr<TaskLists> Open(VaultBase& vault, uint64_t now_ms);

  Assignments assignments() { return Assignments(*database_); }
  RefusalStore refusals() { return {*database_, *key_}; }
  PairStore pairs() { return PairStore(*database_); }
  PrintQueue prints() { return PrintQueue(*database_); }

  // These read and delete the note that tells an asker why a request for approval has ended.
  absl::StatusOr<bool> HasLapsed(uint64_t request);
  absl::Status ForgetLapse(uint64_t request);
  absl::StatusOr<std::optional<uint64_t>> LastBackUpMs();

  absl::StatusOr<Transaction> Begin() { return Transaction::Begin(*database_); }
  ReadScope CacheReads() { return ReadScope(*database_); }
  absl::Status PurgeDeleted() { return database_->PurgeDeleted(); }

 private:
  TaskLists(std::unique_ptr<Database> database, const VaultKey& key)
      : database_(std::move(database)), key_(&key) {}

  std::unique_ptr<Database> database_;
  const VaultKey* key_;
};

}  // namespace symbolon::office
