#pragma once
// Lets one thread end the calls that another makes with api::Client.

#include <stop_token>
#include <utility>

namespace symbolon::api {

// While it exists, a stop request ends this thread's running and later calls with UNAVAILABLE. The clients stay usable.
class CancelScope {
 public:
  explicit CancelScope(std::stop_token token) : outer_(std::exchange(Current(), std::move(token))) {}
  ~CancelScope() { Current() = std::move(outer_); }
  CancelScope(const CancelScope&) = delete;
  CancelScope& operator=(const CancelScope&) = delete;

  // Returns the token of this thread's innermost scope. Without a scope it never stops.
  static const std::stop_token& token() { return Current(); }

 private:
  static std::stop_token& Current() {
    thread_local std::stop_token token;
    return token;
  }

  std::stop_token outer_;
};

}  // namespace symbolon::api
