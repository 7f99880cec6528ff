#include "api/internal/link_backoff.h"

#include "api/internal/connection.h"

namespace symbolon::api::internal {

TimeoutFactors LinkBackoff::factors() const {
  const std::lock_guard lock(mutex_);
  return factors_;
}

void LinkBackoff::Ended(const grpc::Status& status, std::chrono::steady_clock::duration lifetime) {
  const std::lock_guard lock(mutex_);
  if (lifetime >= kSettled) {
    factors_ = {};
  } else if (HasMissedPing(status)) {
    factors_.ping = kRelaxed.ping;
  } else if (HasFailedInHandshake(status)) {
    factors_.connect = kRelaxed.connect;
  }
}

}  // namespace symbolon::api::internal
