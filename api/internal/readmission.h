#pragma once
// Authenticates a stream's caller repeatedly: a stream may run for hours, and its caller may be revoked meanwhile.

#include <chrono>

#include "api/internal/runtime.h"

namespace symbolon::api::internal {

// Not thread-safe. `runtime` and `context` must outlive this object.
class Readmission {
 public:
  Readmission(const Runtime* runtime, const grpc::CallbackServerContext* context)
      : runtime_(runtime), context_(context) {}

  // Call it before each message, and end the stream on an error. It checks the first time, and then once a second.
  absl::Status Check() {
    const auto now = std::chrono::steady_clock::now();
    if (now - checked_ < std::chrono::seconds(1)) return absl::OkStatus();
    checked_ = now;
    return runtime_->CallerOf(*context_).status();
  }

 private:
  const Runtime* const runtime_;
  const grpc::CallbackServerContext* const context_;
  std::chrono::steady_clock::time_point checked_;
};

}  // namespace symbolon::api::internal
