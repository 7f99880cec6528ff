#pragma once
// Work that runs on all processors. Its results come back in the order in which it was handed in.
//
// All functions are for one thread.

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <functional>
#include <future>
#include <mutex>
#include <thread>
#include <vector>

namespace symbolon {

template <typename T>
class InOrder {
 public:
  explicit InOrder(size_t under_way_per_thread = 16) {
    const unsigned threads = std::max(1u, std::thread::hardware_concurrency());
    most_ = under_way_per_thread * threads;
    for (unsigned i = 0; i < threads; ++i) threads_.emplace_back([this] { Run(); });
  }
  // Drops what nobody has taken.
  ~InOrder() {
    {
      const std::lock_guard lock(mutex_);
      ended_ = true;
      waiting_.clear();
    }
    added_.notify_all();
    for (std::thread& thread : threads_) thread.join();
  }
  InOrder(const InOrder&) = delete;
  InOrder& operator=(const InOrder&) = delete;

  bool empty() const { return results_.empty(); }
  // So much is under way that the oldest result should be taken first. This bounds the memory.
  bool full() const { return results_.size() >= most_; }

  void Add(std::function<T()> work) {
    std::packaged_task<T()> task(std::move(work));
    results_.push_back(task.get_future());
    {
      const std::lock_guard lock(mutex_);
      waiting_.push_back(std::move(task));
    }
    added_.notify_one();
  }
  // The oldest result; waits for it. There must be one.
  T Take() {
    std::future<T> oldest = std::move(results_.front());
    results_.pop_front();
    return oldest.get();
  }

 private:
  void Run() {
    std::unique_lock lock(mutex_);
    while (true) {
      added_.wait(lock, [this] { return ended_ || !waiting_.empty(); });
      if (ended_) return;
      std::packaged_task<T()> task = std::move(waiting_.front());
      waiting_.pop_front();
      lock.unlock();
      task();
      lock.lock();
    }
  }

  size_t most_ = 0;
  std::deque<std::future<T>> results_;
  std::mutex mutex_;
  std::condition_variable added_;
  std::deque<std::packaged_task<T()>> waiting_;  // guarded by mutex_
  bool ended_ = false;                           // likewise
  std::vector<std::thread> threads_;
};

}  // namespace symbolon
