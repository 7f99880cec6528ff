#pragma once
// Chooses the timeouts of the connections to one peer. Short timeouts notice a dead peer quickly. But a starved machine
// misses them, and then repeats every TLS handshake for ever. So a timeout that was missed grows.

#include <absl/base/thread_annotations.h>
#include <grpcpp/support/status.h>

#include <chrono>
#include <mutex>

namespace symbolon::api::internal {

// The factors by which a connection's usual timeouts are multiplied.
struct TimeoutFactors {
  int connect = 1;
  int ping = 1;
  bool operator==(const TimeoutFactors&) const = default;
};

// Thread-safe.
class LinkBackoff {
 public:
  // A timeout grows in one step, because each further step would waste a handshake.
  static constexpr TimeoutFactors kRelaxed{.connect = 10, .ping = 4};
  // A connection that has lasted this long shows that both machines keep up.
  static constexpr std::chrono::seconds kSettled{120};

  // Returns the factors for the next connection.
  TimeoutFactors factors() const;

  // Reports that a stream has ended after `lifetime`, which is zero if it never opened.
  void Ended(const grpc::Status& status, std::chrono::steady_clock::duration lifetime);

 private:
  mutable std::mutex mutex_;
  TimeoutFactors factors_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::api::internal
