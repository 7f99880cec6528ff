#pragma once
// A post's connection to the nodes, with the members and the files that go with it. When no node answers in time, it
// falls back to the trust bundle.

#include <absl/status/statusor.h>

#include <array>
#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/documents/list_cache.h"
#include "client/judge/evidence.h"
#include "client/nodes/background.h"
#include "client/nodes/connect.h"
#include "client/offline/known_statuses.h"
#include "client/offline/predecessors.h"
#include "client/online/freshness.h"
#include "client/verify/trust_sources.h"

namespace symbolon {

// Not thread-safe.
class NodeLink {
 public:
  NodeLink(TrustSources sources, Note note) : sources_(std::move(sources)), note_(std::move(note)) {}

  const TrustSources& sources() const { return sources_; }
  PostState state() const;

  // These three are described in paper_checker.h.
  absl::Status Refresh();
  absl::Status RefreshIfDue();
  void LookForNewFiles() {
    if (ReadFileTimes() != file_times_) refreshed_ -= std::chrono::hours(1);
  }
  bool IsDue() const;
  std::chrono::steady_clock::duration age() const { return std::chrono::steady_clock::now() - refreshed_; }

  // Whether a slow attempt to connect is pending, and no outage is known.
  bool IsStillConnecting() const {
    return reaching_.valid() && (sources_.link == nullptr || !sources_.link->state().offline);
  }
  // Waits for that attempt.
  absl::Status AwaitConnection();
  // Tries to end a fallback to the trust bundle, and waits as long as a majority of the voters answers.
  absl::Status Reconnect();
  // Goes on without the nodes, after `away` has said that none answers. This needs a trust bundle.
  absl::Status FallBack(const absl::Status& away) { return Take(away); }
  // Goes on with the trust bundle until the next refresh, although a node may still answer.
  absl::Status ReadBundle();

  // A refresh invalidates what the following functions return.
  const std::shared_ptr<api::Client>& client() const { return client_; }  // It is null while offline.
  const std::string& first_node() const { return first_node_; }
  ledger::Trust* trust() { return trust_ ? &*trust_ : nullptr; }
  documents::ListCache& lists() { return *lists_; }
  offline::KnownStatuses* statuses() { return statuses_ ? &*statuses_ : nullptr; }  // This needs a bundle.
  FreshnessRule& freshness() { return *freshness_; }                                // This needs a profile.
  // Loads the networks that this network has replaced.
  std::vector<offline::Predecessor>& predecessors();

 private:
  // Adopts a new connection. If no node has answered, it falls back to the trust bundle, if there is one.
  absl::Status Take(absl::StatusOr<ReachedNodes> reached);
  // Connects in the background, and falls back to the trust bundle if that takes too long.
  absl::Status RefreshInTime();
  void StartReaching();
  // Whether a node has turned out to be silent since the attempt to connect began.
  bool MayWaitForSilentNode();
  // These are the times at which the bundle and the snapshot were written.
  using FileTimes = std::array<std::filesystem::file_time_type, 2>;
  FileTimes ReadFileTimes() const;

  const TrustSources sources_;
  const Note note_;
  std::shared_ptr<api::Client> client_;
  std::string first_node_;
  std::optional<ledger::Trust> trust_;
  std::chrono::steady_clock::time_point refreshed_;
  offline::LinkState link_state_;  // as of the last refresh
  FileTimes file_times_{};         // as of the last refresh
  bool is_training_ = false;
  std::optional<documents::ListCache> lists_;
  std::optional<offline::KnownStatuses> statuses_;
  std::optional<std::vector<offline::Predecessor>> predecessors_;
  std::unique_ptr<FreshnessRule> freshness_;
  Background<absl::StatusOr<ReachedNodes>> reaching_;  // an attempt to connect that took too long
  uint64_t known_silences_ = 0;                        // This was SilentNodes::count when that attempt began.
  std::chrono::steady_clock::time_point next_reconnect_;
  // This tests whether a node answers again. It is used only without `sources_.link`.
  Background<bool> probe_;
};

}  // namespace symbolon
