#pragma once
// Runs calls to nodes in a background thread, where they can be cancelled.

#include <chrono>
#include <future>
#include <thread>
#include <utility>

#include "api/cancel_scope.h"

namespace symbolon {

// A handle to background work. Destroying or assigning to the handle cancels the calls, and joins the thread.
template <typename Result>
class Background {
 public:
  Background() = default;
  template <typename Work>
  static Background Start(Work work) {
    std::packaged_task<Result()> task(std::move(work));
    Background started;
    started.result_ = task.get_future();
    started.thread_ = std::jthread([task = std::move(task)](std::stop_token stop) mutable {
      const api::CancelScope scope(std::move(stop));
      task();
    });
    return started;
  }

  // Whether work was started, and Take has not been called yet.
  bool valid() const { return result_.valid(); }
  // Waits up to `time`, and returns whether the work has finished.
  bool EndsWithin(std::chrono::milliseconds time) const {
    return result_.wait_for(time) == std::future_status::ready;
  }
  void Cancel() { thread_.request_stop(); }
  Result Take() { return result_.get(); }

 private:
  std::future<Result> result_;
  std::jthread thread_;
};

}  // namespace symbolon
