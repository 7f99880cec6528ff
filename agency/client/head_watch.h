#pragma once
// Tracks the ledger's progress by the heads that nodes have shown to this process.
//
// Voters sign a head every ten seconds, also while nothing is published. As long as a recent one is known, nobody is asked.
// Otherwise a poll ("survey") asks all voters for their heads, which tells them nothing about any paper. A head counts only
// with the signatures of a majority, so no single node can make another one look stalled.

#include <absl/status/status.h>
#include <absl/synchronization/mutex.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/client.h"
#include "client/profile.h"

namespace symbolon {

// A node or a status may be this far behind the newest head.
inline constexpr uint64_t kMaxLagMs = 60'000;
// The reason (base/error_reason.h) of the error about a node that is further behind.
inline constexpr char kNodeStalled[] = "node_stalled";

// Whether a head of this time is as new as those of a healthy node, by this machine's clock.
bool IsRecentHead(uint64_t time_ms);

// Thread-safe.
class HeadWatch {
 public:
  // Returns the watch that all connections of this profile share.
  static std::shared_ptr<HeadWatch> Of(const ClientProfile& profile);
  explicit HeadWatch(ClientProfile profile) : profile_(std::move(profile)) {}

  // Takes the verified head that the node has just shown, if any. Returns Unavailable with kNodeStalled if it has fallen
  // behind a node that is in reach.
  absl::Status Check(api::Client& node, const std::optional<ledger::TrustDate>& head);
  std::optional<ledger::TrustDate> ShownBy(const std::string& node) const;
  // Returns what the last Check of this node has found.
  absl::Status StallOf(const std::string& node) const;

  struct Newest {
    uint64_t size = 0, time_ms = 0;  // Both are 0 if no node has shown a head.
    bool is_cut_off = false;         // The head is old, and no majority of the voters answers.
  };
  // Returns the newest known head. It waits up to three seconds for a survey, if one is needed.
  Newest Look();
  // Whether a recent head is known. It asks nobody.
  bool IsCurrent() const;
  // Returns the nodes that have lately shown a head after this time. With `asks_all`, a whole survey comes first.
  std::vector<std::string> NodesAhead(uint64_t time_ms, bool asks_all);
  // Surveys the voters until one answers.
  bool ReachesAnyVoter();
  // Fails with Unavailable if this process is cut off, and reaches other voters, but none of this agency's.
  absl::Status CheckInReach(const ledger::Agency& agency);

  enum class Needs : uint8_t { kAnyVoter, kMajority, kAnswer };
  // Waits for a call, and surveys the voters meanwhile if it is slow. Returns false as soon as it has taken about three
  // seconds, unless what it needs is in reach. `ends_within` waits for the call.
  bool Await(const std::function<bool(std::chrono::milliseconds)>& ends_within, Needs needs);

 private:
  using Time = std::chrono::steady_clock::time_point;
  struct Shown {
    ledger::TrustDate head;
    Time first, last;  // when the node has shown this very head
  };
  struct Survey;

  void Remember(const std::string& node, const ledger::TrustDate& head) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  bool KnowsRecentHead() const ABSL_SHARED_LOCKS_REQUIRED(mutex_);
  std::shared_ptr<const Survey> StartSurvey(bool must_be_new = false);
  // Returns when `is_enough` holds under the lock, all have answered, or the survey's time is over.
  void WaitFor(const Survey& survey, const std::function<bool()>& is_enough)
      ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  const ClientProfile profile_;
  mutable absl::Mutex mutex_;
  std::map<std::string, Shown> shown_ ABSL_GUARDED_BY(mutex_);
  std::map<std::string, absl::Status> stalls_ ABSL_GUARDED_BY(mutex_);
  // Declared last: its threads use the other members.
  std::shared_ptr<Survey> survey_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon
