#pragma once
// What the five objects of a node have in common: who the node is, what it takes from the machine, and how it is.

#include <absl/base/thread_annotations.h>
#include <absl/status/status.h>

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <string_view>

#include "api/backend.h"
#include "consensus/types.h"
#include "node/authorities.h"
#include "node/clock/network_clock.h"
#include "node/complaints.h"
#include "node/config.h"
#include "node/data_folder.h"
#include "node/kept_evidence.h"
#include "node/log.h"
#include "node/metrics.h"
#include "node/node_options.h"
#include "node/old_copies.h"
#include "node/runtime.h"

namespace symbolon::node {

// What callers hear from a node that stops.
absl::Status NodeIsStopping();

// What is wrong with a peer in Context::troubled_peers whose link is open.
inline constexpr std::string_view kOneWayPeer =
    "this node reaches it, but it does not reach this node: one of the two refuses the other's certificate, "
    "a "
    "firewall is between, or it is far behind";

// Thread-safe. Outlives the objects.
class Context {
 public:
  // `on_failure` gets the reason when the node cannot go on.
  Context(NodeOptions node_options, NodeFiles node_files,
          std::function<void(const absl::Status&)> on_failure);

  const NodeOptions options;
  const NodeFiles files;
  const Config& config = options.config;
  Runtime* const runtime = options.runtime;
  Logger* const log = options.log.get();
  const consensus::NodeId self{config.node_number};
  const std::chrono::milliseconds election_timeout{config.consensus.tick_ms *
                                                   config.consensus.election_ticks};

  std::string PathInData(const std::string& file) const { return config.data_dir + "/" + file; }

  // `symbolon node status` shows the last one.
  void NoteError(const absl::Status& status);
  std::string last_error() const;

  // Says by how much this machine's clock differs from the network's time; 0 if it is right. Logs a wrong one once.
  void NoteOwnClock(uint64_t difference_ms);

  // Nothing more is acknowledged, and the process should end. Only the first call counts. From any thread.
  void Fail(const absl::Status& status);
  bool failed() const { return failed_; }

  std::atomic<bool> stopping{false};                  // a graceful stop has begun: no more calls are taken
  std::atomic<bool> disk_low{false};                  // no proposals are taken
  std::atomic<bool> certificate_refused{false};       // a new one, for now
  std::atomic<bool> disk_unreadable{false};           // where old entries are
  std::atomic<uint64_t> free_disk_bytes{UINT64_MAX};  // as long as nobody has looked
  std::atomic<bool> clock_differs{false};             // from the network's time
  std::atomic<bool> signing_stopped{false};           // this node vouches for nothing any more
  Live<std::set<uint64_t>> troubled_peers;      // by number: a certificate is refused, or they do not call
  Live<std::set<uint64_t>> catching_up;         // by number, this node too: see CatchUpWatch
  std::atomic<uint64_t> final_entries{0};       // under the newest final head that any node has shown
  std::atomic<double> check_progress{0};        // of the round of storage::BackgroundCheck
  std::atomic<uint64_t> certificate_end_ms{0};  // of the one that the node shows
  Live<std::map<uint64_t, api::NodeReport>> reports;  // by number: the last one of each other node
  OldCopies old_copies;
  Live<std::set<uint64_t>> rolled_back;  // by number: see PeerMemory. Their messages are dropped.
  std::atomic<uint64_t> incarnation{0}, mark_writes{0};  // as in api::NodeReport
  std::atomic<bool> cannot_answer_leader{false};         // This node hears its leader, but does not reach it.
  Authorities authorities{&config, &files, runtime};
  // Dates entries and look-ups. The machine's own wall clock only signs heads, checks certificates and dates the log.
  NetworkClock clock{self.value(), runtime, election_timeout / 2};
  Complaints complaints{election_timeout};
  KeptEvidence evidence;
  mutable DataFolder data{options.disk};
  Metrics metrics;

 private:
  const std::function<void(const absl::Status&)> on_failure_;
  std::atomic<bool> failed_{false};
  mutable std::mutex mutex_;
  std::string last_error_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::node
