#include "client/offline/post_link.h"

#include <absl/time/clock.h>

#include <future>
#include <utility>

#include "base/error_reason.h"
#include "client/files.h"
#include "client/kept_files.h"
#include "client/nodes/head_watch.h"
#include "client/nodes/patience.h"
#include "client/offline/snapshot_file.h"
#include "client/offline/sync_lists.h"

namespace symbolon::offline {
namespace {

constexpr absl::Duration kBetweenSyncs = absl::Minutes(1);
constexpr absl::Duration kBetweenAttempts = absl::Seconds(5);

}  // namespace

PostLink::PostLink(Post post) : post_(std::move(post)) {
  ReadDates();
  thread_ = std::thread([this] { Run(); });
}

PostLink::~PostLink() {
  {
    const absl::MutexLock lock(&mutex_);
    is_ending_ = is_woken_ = true;
  }
  thread_.join();
}

LinkState PostLink::state() const {
  const absl::MutexLock lock(&mutex_);
  return state_;
}

void PostLink::Wake(bool is_away) {
  const absl::MutexLock lock(&mutex_);
  is_woken_ = true;
  state_.offline |= is_away;
}

absl::StatusOr<Synced> PostLink::Import(const std::string& bundle, const std::string& snapshot) {
  absl::StatusOr<Synced> imported = offline::Import(bundle, snapshot, post_);
  ReadDates();
  return imported;
}

// From the files, because a command may have imported newer ones.
void PostLink::ReadDates() {
  const auto trust = ReadNewestTrustFile(post_.bundle);
  if (!trust.ok() || !trust->date()) return;
  const auto snapshot = ReadNewestSnapshot(SnapshotBeside(post_.bundle), *trust, NoNote);
  const absl::MutexLock lock(&mutex_);
  if (!state_.contact_ms) state_.contact_ms = trust->date()->time_ms;
  state_.snapshot_ms = snapshot ? std::optional(snapshot->head.time_ms) : std::nullopt;
}

void PostLink::Run() {
  const Observer observer{.progress = [this](uint64_t done, uint64_t total) {
    const absl::MutexLock lock(&mutex_);
    state_.segments_done = done;
    state_.segments = total;
  }};
  std::future<void> lists;  // a node that is away must not hold up the snapshot
  CheckedSnapshot checked;
  for (absl::Time lists_synced = absl::InfinitePast();;) {
    const absl::StatusOr<Synced> result = SyncFromNodes(post_, observer, &checked);
    const absl::Status& synced = result.status();
    if (!result.ok()) ReadDates();
    if (synced.ok() && AreListsDue(lists_synced, absl::Now())) {
      lists = std::async(std::launch::async, [this] { SyncLists(post_, {.nodes = true}).IgnoreError(); });
      lists_synced = absl::Now();
    }
    absl::Status writes = CheckPostWrites(post_);
    if (writes.ok()) writes = StoreUnstoredFiles();
    const absl::MutexLock lock(&mutex_);
    state_.write_failure = writes;
    if (result.ok()) state_.snapshot_ms = result->time_ms;
    state_.segments = state_.segments_done = 0;
    state_.offline = IsAway(synced) && ReasonOf(synced) != kSnapshotNotRenewed;
    if (!state_.offline) state_.contact_ms = NowMs();
    state_.problem = state_.offline ? absl::OkStatus() : synced;
    state_.stall = result.ok() ? result->stall : absl::OkStatus();
    state_.is_cut_off = result.ok() && result->is_cut_off;
    state_.silent_node = result.ok() ? result->silent_node : "";
    const bool is_unwell = result.ok() && (!result->silent_node.empty() || !result->stall.ok() ||
                                           !IsRecentHead(result->time_ms, NowMs()));
    mutex_.AwaitWithTimeout(absl::Condition(&is_woken_), IsAway(synced)              ? kBetweenAttempts
                                                         : is_unwell || !writes.ok() ? kBetweenSyncs / 4
                                                                                     : kBetweenSyncs);
    if (is_ending_) return;
    is_woken_ = false;
  }
}

}  // namespace symbolon::offline
