#pragma once
// Stores the replies to requests that have an idempotency key. Each reply is encrypted with a key derived from its
// request, so the stored data alone reveals nothing about a person.

#include <absl/base/thread_annotations.h>
#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/core/application.h"
#include "base/bytes.h"
#include "base/gatherer.h"

namespace symbolon::office {
class ReplyStore;
}

namespace symbolon::app {

inline constexpr size_t kMaxKeyBytes = 255;  // the maximum length of an idempotency key

// Thread-safe.
class StoredReplies {
 public:
  struct Request {
    std::string key;
    std::string owner;  // idempotency keys are scoped to their owner
    std::string method;
    Bytes bytes;
  };

  static absl::StatusOr<std::unique_ptr<StoredReplies>> InFile(const std::string& file);
  // Stores the replies in the database of an unlocked vault, for all its servers. Without the vault's key, nobody can
  // test a guessed request against them.
  static absl::StatusOr<std::unique_ptr<StoredReplies>> InVault(Application& application);

  // Returns the stored reply if the request was answered in the last week. Otherwise calls `work`, stores its reply on
  // success, and returns nullopt. Fails with FailedPrecondition if the key was used for a different request, and with
  // Aborted if the first request with this key is still running.
  absl::StatusOr<std::optional<Bytes>> Once(const Request& request,
                                            absl::FunctionRef<absl::StatusOr<Bytes>()> work,
                                            const Note& warn);

 private:
  // A database job that looks up a request's reply or, if `stores` is set, writes the encrypted reply `sealed`.
  struct Job {
    const Request& request;
    bool stores = false;
    Bytes salt{};  // the stored reply's salt, or else the current salt
    std::optional<Bytes> sealed{};
    absl::Status status{};
  };

  StoredReplies(office::ReplyStore store, std::vector<Bytes> salts);
  // Switches to the vault's new encryption key if the key was replaced.
  absl::Status FollowKey();
  // Adds the request's digest to `at_work_`. Fails with Aborted if an earlier request with that digest does not finish
  // in time.
  absl::Status Claim(const Digest& row);
  absl::Status Read(Job& job);
  absl::Status Write(const std::vector<Job*>& jobs);
  // Runs the queued jobs as one batch.
  void Serve(const Gatherer<Job>::Take& take);

  Connections* connections_ = nullptr;  // null if the replies are stored in a file
  // Only the thread that runs Serve uses `salts_` and `store_`.
  std::vector<Bytes> salts_;
  const std::shared_ptr<office::ReplyStore> store_;
  Gatherer<Job> gatherer_{[this](const Gatherer<Job>::Take& take) { Serve(take); }, absl::InfiniteDuration()};
  absl::Mutex mutex_;
  std::set<Digest> at_work_ ABSL_GUARDED_BY(mutex_);  // the requests in progress
  // The number of threads that are waiting in Claim.
  int waiting_ ABSL_GUARDED_BY(mutex_) = 0;
};

}  // namespace symbolon::app
