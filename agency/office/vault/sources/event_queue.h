#pragma once
// The events of which OpenCRVS has told and which are still to be looked at. The queue is a table in the vault, and the
// vault's key seals it. It has each event once, however often OpenCRVS tells of it.

#include <absl/status/statusor.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "office/vault/base/vault_base.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

struct QueuedEvent {
  std::string id;         // OpenCRVS's
  uint64_t since_ms = 0;  // when OpenCRVS last told of it
  uint64_t told = 0;      // how often
  std::string problem;    // why it could not be published; it has no values of the record
};

// What was changed is on the disk when a function returns. Several queues may use one file. Not thread-safe.
class EventQueue {
 public:
  // The queue has a connection of its own and a copy of the key, so it may outlive `vault`.
  static absl::StatusOr<std::unique_ptr<EventQueue>> Open(VaultBase& vault);
  // Lets the queue ask for the new key after a re-keying. Otherwise it fails from then on.
  void FollowKey(std::function<absl::StatusOr<VaultKey>()> present_key) {
    present_key_ = std::move(present_key);
  }

  // The event is due in a second, and its problem is forgotten.
  absl::Status Add(std::string_view event, uint64_t now_ms);
  absl::StatusOr<std::vector<QueuedEvent>> Due(uint64_t now_ms, size_t most);

  // These do nothing when OpenCRVS has told of the event again: then it must be looked at once more.
  absl::Status Remove(const QueuedEvent& event);
  absl::Status Postpone(const QueuedEvent& event, uint64_t until_ms, std::string_view problem);

  // For a person who knows that the event will never be readable. NotFound if it does not wait.
  absl::Status Forget(std::string_view event);

  // After the settings have changed, the problems may be gone.
  absl::Status RetryProblems();
  // Makes every event due. Call it when a clock that was ahead may have written the queue's times.
  absl::Status RetryAll(uint64_t now_ms);

  // When the last comparison with OpenCRVS began (comparison.h); 0: never.
  absl::StatusOr<uint64_t> ComparedMs();
  absl::Status SetComparedMs(uint64_t time_ms);

  absl::StatusOr<uint64_t> Size();
  absl::StatusOr<std::vector<QueuedEvent>> WithProblems(size_t most);

 private:
  EventQueue(std::unique_ptr<Database> database, const VaultKey& key)
      : database_(std::move(database)), key_(key.Clone()) {}
  absl::Status RenewKey();
  uint64_t RowOf(std::string_view event) const;
  absl::StatusOr<std::vector<QueuedEvent>> Read(Statement& rows, size_t most);

  std::unique_ptr<Database> database_;
  VaultKey key_;
  std::function<absl::StatusOr<VaultKey>()> present_key_;
};

}  // namespace symbolon::office
