#pragma once
// Pauses between attempts: longer each time, until the time for trying is over.

#include <absl/status/status.h>

#include <chrono>

namespace symbolon {

class Patience {
 public:
  explicit Patience(int ms);
  // Waits; false when the time is over.
  bool Wait();

 private:
  std::chrono::steady_clock::time_point deadline_;
  std::chrono::steady_clock::duration pause_;
};

// Whether the same request may succeed later.
bool MayPass(const absl::Status& status);
// Whether no node has answered.
bool IsAway(const absl::Status& status);

// Asks again while the node cannot answer for a moment.
template <typename F>
auto AskPatiently(int retry_for_ms, const F& ask) {
  Patience patience(retry_for_ms);
  while (true) {
    auto answer = ask();
    if (answer.ok() || !MayPass(answer.status()) || absl::IsOutOfRange(answer.status()) || !patience.Wait())
      return answer;
  }
}

}  // namespace symbolon
