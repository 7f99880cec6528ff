#include "node/runtime.h"

#include <absl/base/thread_annotations.h>
#include <pthread.h>

#include <array>
#include <atomic>
#include <mutex>
#include <random>
#include <thread>

#include "base/monotonic_condition.h"

namespace symbolon::node {
namespace {

const char* NameOf(WorkerKind kind) {
  constexpr std::array<const char*, 5> kNames = {"consensus", "log writer", "apply", "answers", "upkeep"};
  return kNames[static_cast<size_t>(kind)];
}

// Turns of consensus run on the thread that wakes the worker, unless another one is in a turn. To change threads for each
// message would cost more than the message. All others may wait for the disk, and have their own thread for that.
class ThreadWorker final : public Worker {
 public:
  ThreadWorker(WorkerKind kind, Worker::Turn turn) : kind_(kind), turn_(std::move(turn)) {}
  ~ThreadWorker() override { Stop(); }

  void Start() override {
    thread_ = std::thread([this] { Run(); });
    started_ = true;
  }

  void Wake() override {
    // Woken already: the turn that is coming sees what this caller did before (the exchanges are ordered).
    if (woken_.exchange(true)) return;
    if (kind_ == WorkerKind::kConsensus && started_ && TakeTurns(kTurnsForOthers)) return;
    // The thread has not looked yet, or is waiting: a notification in between would be lost.
    { const std::lock_guard lock(mutex_); }
    wake_.NotifyOne();
  }

  void Stop() override {
    {
      const std::lock_guard lock(mutex_);
      stopping_ = true;
    }
    wake_.NotifyOne();
    if (thread_.joinable()) thread_.join();
    const std::lock_guard turn(in_turn_);  // on another thread
  }

 private:
  static constexpr int kTurnsForOthers = 4;

  void Run() {
    pthread_setname_np(pthread_self(), NameOf(kind_));
    while (Await()) {
      const std::lock_guard turn(in_turn_);
      TakeTurn();
    }
  }

  // False: there is more to do.
  bool TakeTurns(int most) {
    for (int i = 0; i < most; ++i) {
      {
        const std::unique_lock turn(in_turn_, std::try_to_lock);
        if (!turn.owns_lock()) return true;  // whoever is in a turn looks again after it
        TakeTurn();
      }
      if (!woken_ && next_.load() != kAtOnce) return true;
    }
    return false;
  }

  // With in_turn_ held.
  void TakeTurn() {
    if (stopping_) return;
    woken_ = false;
    next_ = turn_();
  }

  // False: it was stopped.
  bool Await() {
    const std::lock_guard lock(mutex_);
    const auto due = [this] { return stopping_ || woken_.load(); };
    while (!due()) {
      const MonotonicTime next = next_;
      if (next == kAtOnce || (next != kNever && std::chrono::steady_clock::now() >= next)) break;
      if (next == kNever) {
        wake_.Wait(mutex_);
      } else {
        wake_.WaitUntil(mutex_, next);
      }
    }
    return !stopping_;
  }

  const WorkerKind kind_;
  const Worker::Turn turn_;
  std::atomic<bool> started_{false};
  std::atomic<bool> woken_{false};
  std::atomic<bool> stopping_{false};
  std::atomic<MonotonicTime> next_{kAtOnce};
  std::mutex in_turn_;
  std::mutex mutex_;
  MonotonicCondition wake_;
  std::thread thread_;
};

class System final : public Runtime {
 public:
  System() {
    std::random_device seed;
    generator_.seed((uint64_t{seed()} << 32) ^ seed());
  }

  MonotonicTime Now() override { return std::chrono::steady_clock::now(); }
  uint64_t WallMilliseconds() override {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    return static_cast<uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
  }
  uint64_t Random() override {
    const std::lock_guard lock(mutex_);
    return generator_();
  }
  std::unique_ptr<Worker> NewWorker(WorkerKind kind, Worker::Turn turn) override {
    return std::make_unique<ThreadWorker>(kind, std::move(turn));
  }

 private:
  std::mutex mutex_;
  std::mt19937_64 generator_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace

Runtime& SystemRuntime() {
  static System system;
  return system;
}

}  // namespace symbolon::node
