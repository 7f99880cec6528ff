#pragma once
// Remembers the nodes that let a caller wait in vain, as a frozen machine or a broken link does. Callers go on without
// such a node at once, while a probe in the background waits for its return.

#include <absl/status/status.h>
#include <absl/synchronization/mutex.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "base/status_macros.h"
#include "client/nodes/background.h"

namespace symbolon {

// Thread-safe.
class SilentNodes {
 public:
  using Time = std::chrono::steady_clock::time_point;
  // Asks the node over a new connection, and waits some seconds at most. Its question must name no paper.
  using Probe = std::function<absl::Status(const std::string& node)>;
  // Only a failure that takes at least `long_wait` counts.
  explicit SilentNodes(Probe probe, std::chrono::milliseconds long_wait = std::chrono::seconds(1))
      : probe_(std::move(probe)), long_wait_(long_wait) {}
  ~SilentNodes();
  SilentNodes(const SilentNodes&) = delete;
  SilentNodes& operator=(const SilentNodes&) = delete;

  // Takes note of a call that has just ended. After a long wait in vain, the node is probed. Only the probe makes it
  // silent, because a healthy node may be slow with one call, or a router may have forgotten one connection.
  void Observe(const std::string& node, Time began, const absl::Status& result);
  // Fails with Unavailable if the node is silent. The probes end when nobody has asked this for five minutes.
  absl::Status Check(const std::string& node);
  // Returns whether the node is silent, or is being probed.
  bool IsSuspected(const std::string& node);
  // Returns how often a node has turned out to be silent.
  uint64_t count();

  // Makes a call to the node, unless that is silent. If the call is slow, the node is probed meanwhile, and the call is
  // given up as soon as the node turns out to be silent.
  template <typename Call>
  auto Ask(const std::string& node, Call call) -> decltype(call()) {
    RETURN_IF_ERROR(Check(node));
    auto running = Background<decltype(call())>::Start(std::move(call));
    if (!running.EndsWithin(long_wait_)) StartProbe(node);
    while (!running.EndsWithin(long_wait_ / 10)) RETURN_IF_ERROR(Check(node));
    return running.Take();
  }

 private:
  struct Suspect {
    bool is_silent = false, is_probed = false;
    Time wanted{};
    Background<void> probing{};
  };

  bool HasWaitedInVain(Time began, const absl::Status& result) const;
  void StartProbe(const std::string& node);
  void ProbeWhileSilent(const std::string& node);

  const Probe probe_;
  const std::chrono::milliseconds long_wait_;
  absl::Mutex mutex_;
  std::map<std::string, Suspect> suspects_ ABSL_GUARDED_BY(mutex_);
  uint64_t count_ ABSL_GUARDED_BY(mutex_) = 0;
};

}  // namespace symbolon
