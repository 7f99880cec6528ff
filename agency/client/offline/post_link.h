#pragma once
// Syncs a post in the background, and so knows whether it is offline before anybody has to wait for that.

#include <absl/base/thread_annotations.h>
#include <absl/status/status.h>
#include <absl/synchronization/mutex.h>

#include <cstdint>
#include <optional>
#include <string>
#include <thread>

#include "client/offline/sync.h"

namespace symbolon::offline {

struct LinkState {
  bool offline = false;  // no node has answered the last sync
  // The time of the last sync, or after a start that of the newest head.
  std::optional<uint64_t> contact_ms = {};
  std::optional<uint64_t> snapshot_ms = {};
  absl::Status problem = {};  // why the last sync failed, although a node answered
  uint64_t segments = 0;      // the size of the snapshot being downloaded; 0: no download runs
  uint64_t segments_done = 0;
  absl::Status stall = {};  // as in Synced
  bool is_cut_off = false;  // as in Synced
};

// Thread-safe. It syncs every minute, every 15 seconds while its node is unhealthy, and every five seconds while offline.
class PostLink {
 public:
  explicit PostLink(Post post);
  ~PostLink();  // waits for the attempt under way
  PostLink(const PostLink&) = delete;
  PostLink& operator=(const PostLink&) = delete;

  LinkState state() const;
  // Syncs at once. With `is_away`, the post counts as offline until that succeeds.
  void Wake(bool is_away);
  // Calls offline::Import for this post.
  absl::StatusOr<Synced> Import(const std::string& bundle, const std::string& snapshot);

 private:
  void Run();
  void ReadDates();

  const Post post_;
  mutable absl::Mutex mutex_;
  LinkState state_ ABSL_GUARDED_BY(mutex_);
  bool is_woken_ ABSL_GUARDED_BY(mutex_) = false;
  bool is_ending_ ABSL_GUARDED_BY(mutex_) = false;
  std::thread thread_;
};

}  // namespace symbolon::offline
