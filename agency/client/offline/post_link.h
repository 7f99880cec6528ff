#pragma once
// Syncs the offline files of a post (a place that checks documents, such as a border crossing) in the background. This
// also detects an outage early, so that a check need not wait for a timeout.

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
  // The time of the last sync. Before the first sync, it is the time of the newest stored ledger head.
  std::optional<uint64_t> contact_ms = {};
  // The time of the stored snapshot, which is the signed status of all published records.
  std::optional<uint64_t> snapshot_ms = {};
  absl::Status problem = {};  // why the last sync failed, although a node answered
  uint64_t segments = 0;      // the size of the snapshot being downloaded, or 0 if there is no download
  uint64_t segments_done = 0;
  absl::Status stall = {};          // an error if the profile's first node lags behind the others
  bool is_cut_off = false;          // the newest head is old, and no majority of the voting nodes answers
  absl::Status write_failure = {};  // why the post cannot store what it learns
  std::string silent_node = {};     // the profile's first node, if another had to answer in its place
};

// Thread-safe. It syncs every minute, every 15 seconds while its node is unhealthy, and every five seconds while
// offline.
class PostLink {
 public:
  explicit PostLink(Post post);
  ~PostLink();  // waits for the attempt under way
  PostLink(const PostLink&) = delete;
  PostLink& operator=(const PostLink&) = delete;

  LinkState state() const;
  // Starts a sync at once. If `is_away` is true, the post counts as offline until a sync succeeds.
  void Wake(bool is_away);
  // Imports a trust bundle and a status snapshot that another post has synced.
  absl::StatusOr<Synced> Import(const std::string& bundle, const std::string& snapshot);

 private:
  void Run();
  // Updates the times in `state_` from the offline files.
  void ReadDates();

  const Post post_;
  mutable absl::Mutex mutex_;
  LinkState state_ ABSL_GUARDED_BY(mutex_);
  bool is_woken_ ABSL_GUARDED_BY(mutex_) = false;
  bool is_ending_ ABSL_GUARDED_BY(mutex_) = false;
  std::thread thread_;
};

}  // namespace symbolon::offline
