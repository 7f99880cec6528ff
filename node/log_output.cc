#include "node/log_output.h"

#include <absl/base/thread_annotations.h>
#include <absl/synchronization/mutex.h>
#include <unistd.h>

#include <cerrno>
#include <deque>
#include <string_view>
#include <thread>
#include <utility>

namespace symbolon::node {
namespace {

class LogQueue {
 public:
  // It is never destroyed, because its thread may be stuck in a write when the process ends.
  static LogQueue& Get() {
    static LogQueue* const queue = [] {
      auto* const made = new LogQueue;
      std::thread(&LogQueue::WriteLines, made).detach();
      return made;
    }();
    return *queue;
  }

  void Add(const std::string& line, const std::function<std::string(uint64_t)>& report_dropped) {
    constexpr size_t kMostQueuedBytes = 1 << 20;
    const absl::MutexLock lock(&mutex_);
    if (bytes_ >= kMostQueuedBytes) {
      ++dropped_;
      return;
    }
    if (dropped_ > 0) bytes_ += lines_.emplace_back(report_dropped(std::exchange(dropped_, 0)) + '\n').size();
    bytes_ += lines_.emplace_back(line + '\n').size();
  }

  void Flush() {
    const absl::MutexLock lock(&mutex_);
    mutex_.AwaitWithTimeout(absl::Condition(this, &LogQueue::IsWritten), absl::Seconds(1));
  }

 private:
  bool HasLines() const ABSL_SHARED_LOCKS_REQUIRED(mutex_) { return !lines_.empty(); }
  bool IsWritten() const ABSL_SHARED_LOCKS_REQUIRED(mutex_) { return bytes_ == 0; }

  // Each line is one write, so that the lines of nodes that share a pipe do not mix. An error, such as a full disk, costs the line.
  [[noreturn]] void WriteLines() {
    for (std::string line;;) {
      {
        const absl::MutexLock lock(&mutex_);
        bytes_ -= line.size();
        mutex_.Await(absl::Condition(this, &LogQueue::HasLines));
        line = std::move(lines_.front());
        lines_.pop_front();
      }
      for (std::string_view rest = line; !rest.empty();) {
        const ssize_t written = write(STDERR_FILENO, rest.data(), rest.size());
        if (written < 0 && errno != EINTR) break;
        if (written > 0) rest.remove_prefix(static_cast<size_t>(written));
      }
    }
  }

  absl::Mutex mutex_;
  std::deque<std::string> lines_ ABSL_GUARDED_BY(mutex_);
  size_t bytes_ ABSL_GUARDED_BY(mutex_) = 0;  // This counts `lines_`, and the line that is being written.
  uint64_t dropped_ ABSL_GUARDED_BY(mutex_) = 0;
};

}  // namespace

void QueueLogLine(const std::string& line, const std::function<std::string(uint64_t count)>& report_dropped) {
  LogQueue::Get().Add(line, report_dropped);
}

void FlushLog() {
  LogQueue::Get().Flush();
}

}  // namespace symbolon::node
