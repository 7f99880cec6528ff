#pragma once
// Lets one thread cancel the api::Client calls of another thread.

#include <stop_token>
#include <utility>

namespace symbolon::api {

// While a scope exists, a stop request on its token makes this thread's current and later calls fail with UNAVAILABLE.
// The clients stay usable.
class CancelScope {
 public:
  explicit CancelScope(std::stop_token token) : outer_(std::exchange(Current(), std::move(token))) {}
  ~CancelScope() { Current() = std::move(outer_); }
  CancelScope(const CancelScope&) = delete;
  CancelScope& operator=(const CancelScope&) = delete;

  // Returns the token of this thread's innermost scope. Outside any scope, the token never requests a stop.
  static const std::stop_token& token() { return Current(); }

 private:
  static std::stop_token& Current() {
    thread_local std::stop_token token;
    return token;
  }

  std::stop_token outer_;
};

}  // namespace symbolon::api
