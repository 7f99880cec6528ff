#pragma once
// Detects stalled nodes and network partitions from the heads that this process receives. A head is the ledger's size
// and root hash, signed by the voting nodes ("voters").
//
// Voters sign a head every ten seconds, even while nothing is published. While a recent head is known, the watch sends
// no requests. Otherwise it polls all voters for their heads (a "survey"), which reveals nothing about the documents
// being checked. A head needs the signatures of a majority, so a single node cannot make another node look stalled.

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
#include "client/nodes/newest_head.h"
#include "client/nodes/silent_nodes.h"
#include "client/profile/profile.h"

namespace symbolon {

// The error reason (base/error_reason.h) for a node that lags by more than kMaxLagMs.
inline constexpr char kNodeStalled[] = "node_stalled";

// Thread-safe.
class HeadWatch {
 public:
  // Returns the watch that all connections of this profile share.
  static std::shared_ptr<HeadWatch> Of(const ClientProfile& profile);
  explicit HeadWatch(ClientProfile profile);

  SilentNodes& silent() { return silent_; }

  // Records the verified head that `node` has just returned, if any. Fails with Unavailable (kNodeStalled) if `node`
  // lags too far behind another reachable node.
  absl::Status Check(api::Client& node, const std::optional<ledger::TrustDate>& head);
  // Returns the head that is recorded for this node, if any.
  std::optional<ledger::TrustDate> ShownBy(const std::string& node) const;
  // Returns the error kNodeStalled if the last Check found this node stalled, and OK otherwise.
  absl::Status StallOf(const std::string& node) const;

  // Returns the newest known head. It waits up to three seconds for a survey, if one is needed.
  NewestKnownHead Look();
  // Whether a recent head is known. Sends no request.
  bool IsCurrent() const;
  // Returns the nodes that have recently returned a head newer than `time_ms`. With `asks_all`, it first waits for a
  // complete survey.
  std::vector<std::string> NodesAhead(uint64_t time_ms, bool asks_all);
  // Surveys the voters, and returns true as soon as any voter answers.
  bool ReachesAnyVoter();
  // Fails with Unavailable if a partition separates this client from `agency`: the newest head is old, and only a
  // minority of the voters answers, which includes no voter of `agency`. It does not fail if no voter answers at all.
  absl::Status CheckInReach(const ledger::Agency& agency);

  // The condition for continuing to wait for a slow call: that any voter is reachable, or that a majority is. With
  // kAnswer, the wait is never extended.
  enum class Needs : uint8_t { kAnyVoter, kMajority, kAnswer };
  // Waits for a remote call, and surveys the voters if the call is slow. After about three seconds it gives up and
  // returns false, unless `needs` is met. `ends_within` must wait up to the given time, and return whether the call has
  // finished.
  bool Await(const std::function<bool(std::chrono::milliseconds)>& ends_within, Needs needs);

 private:
  using Time = std::chrono::steady_clock::time_point;
  struct Shown {
    ledger::TrustDate head;
    Time first, last;  // when the node first and last returned this head
  };
  struct Survey;

  void Remember(const std::string& node, const ledger::TrustDate& head) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  bool KnowsRecentHead() const ABSL_SHARED_LOCKS_REQUIRED(mutex_);
  uint64_t AgeOfHeadMs(uint64_t time_ms) const ABSL_SHARED_LOCKS_REQUIRED(mutex_);
  std::shared_ptr<const Survey> StartSurvey(bool must_be_new = false);
  // Waits until `is_enough` returns true under the lock, all voters have answered, or the survey times out.
  void WaitFor(const Survey& survey, const std::function<bool()>& is_enough)
      ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  const ClientProfile profile_;
  SilentNodes silent_;
  mutable absl::Mutex mutex_;
  std::map<std::string, Shown> shown_ ABSL_GUARDED_BY(mutex_);
  std::map<std::string, absl::Status> stalls_ ABSL_GUARDED_BY(mutex_);
  // Declared last: its threads use the other members.
  std::shared_ptr<Survey> survey_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon
