#pragma once
// A few threads for work that may wait for the disk, so that gRPC's own never do.

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <utility>

namespace symbolon::api::internal {

// Thread-safe. The queue is as long as callers let it be: each job has a Slot.
class WorkerPool {
 public:
  explicit WorkerPool(int threads) : pool_(threads) {}
  ~WorkerPool() { pool_.join(); }  // finishes what is queued
  WorkerPool(const WorkerPool&) = delete;
  WorkerPool& operator=(const WorkerPool&) = delete;

  void Run(std::function<void()> job) { boost::asio::post(pool_, std::move(job)); }

 private:
  boost::asio::thread_pool pool_;
};

}  // namespace symbolon::api::internal
