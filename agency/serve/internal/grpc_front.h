#pragma once
// Serves the API over gRPC, with reflection and health checks. A call is authenticated by its headers, before its
// request is read.

#include <absl/status/statusor.h>

#include <memory>
#include <string>

#include "serve/internal/callers.h"
#include "serve/internal/methods.h"

namespace symbolon::serve::internal {

class GrpcFront {
 public:
  // `callers` and `methods` must outlive the server.
  static absl::StatusOr<std::unique_ptr<GrpcFront>> Start(const std::string& address, const Tls& tls,
                                                          Callers& callers, Methods& methods);
  // Stops taking calls, and waits until those that it has taken are answered.
  virtual ~GrpcFront() = default;
  // Refuses further calls with Unavailable, and ends each stream once its papers are answered.
  virtual void StopTakingCalls() = 0;
  // Returns host:port. If port 0 was requested, it has the port that was chosen.
  virtual std::string address() const = 0;
};

}  // namespace symbolon::serve::internal
