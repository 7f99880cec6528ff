#include "api/internal/spare_threads.h"

#include <grpc/slice.h>
#include <grpc/support/time.h>

namespace symbolon::api::internal {
namespace {

constexpr unsigned kSpareThreads = 16;
constexpr unsigned kThreadsOfGrpc = 2;  // at least
// Two of these pauses pass at most until a standstill ends: far less than an election timeout.
constexpr std::chrono::milliseconds kBetweenProbes(50);
constexpr std::chrono::seconds kNeededFor(1);

// gRPC keeps the queue of its callbacks private. An explicit instantiation may name private members.
grpc::CompletionQueue* HoldCallbackQueue();
void ReleaseCallbackQueue(grpc::CompletionQueue* queue);
template <auto Hold, auto Release>
struct CallbackQueueAccess {
  friend grpc::CompletionQueue* HoldCallbackQueue() { return Hold(); }
  friend void ReleaseCallbackQueue(grpc::CompletionQueue* queue) { Release(queue); }
};
template struct CallbackQueueAccess<&grpc::CompletionQueue::CallbackAlternativeCQ,
                                    &grpc::CompletionQueue::ReleaseCallbackAlternativeCQ>;

}  // namespace

SpareThreads::SpareThreads() : callbacks_(HoldCallbackQueue()) {
  threads_.reserve(kSpareThreads + 1);
  threads_.emplace_back([this] { Watch(); });
  for (unsigned i = 0; i < kSpareThreads; ++i) {
    // No processor is left without a thread.
    threads_.emplace_back(
        [this, i] { Serve(/*always=*/kThreadsOfGrpc + i < std::thread::hardware_concurrency()); });
  }
}

SpareThreads::~SpareThreads() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  stop_.NotifyAll();
  needed_.NotifyAll();
  for (std::thread& thread : threads_) thread.join();
  ReleaseCallbackQueue(callbacks_);
}

void SpareThreads::Watch() {
  grpc_channel* const nowhere = grpc_lame_client_channel_create("", GRPC_STATUS_UNAVAILABLE, "");
  grpc_call* const call = grpc_channel_create_call(nowhere, nullptr, 0, callbacks_->cq(), grpc_empty_slice(),
                                                   nullptr, gpr_inf_future(GPR_CLOCK_MONOTONIC), nullptr);
  Probe probe = {};
  probe.functor_run = [](grpc_completion_queue_functor* self, int) {
    static_cast<Probe*>(self)->under_way = false;
  };
  while (true) {
    const bool stands_still = probe.under_way.exchange(true);
    if (!stands_still) grpc_call_start_batch(call, nullptr, 0, &probe, nullptr);
    const std::lock_guard lock(mutex_);
    if (stands_still) {
      needed_until_ = std::chrono::steady_clock::now() + kNeededFor;
      needed_.NotifyAll();
    }
    if (stopping_) break;
    stop_.WaitFor(mutex_, kBetweenProbes);
    if (stopping_) break;
  }
  while (probe.under_way) RunOneCallback();
  grpc_call_unref(call);
  grpc_channel_destroy(nowhere);
}

void SpareThreads::Serve(bool always) {
  while (true) {
    {
      const std::lock_guard lock(mutex_);
      while (!stopping_ && !always && std::chrono::steady_clock::now() >= needed_until_) needed_.Wait(mutex_);
      if (stopping_) return;
    }
    RunOneCallback();
  }
}

// As gRPC's own threads do. Whoever waits for the queue reads connections meanwhile.
void SpareThreads::RunOneCallback() {
  constexpr int kLongestWaitMs = 100;
  const grpc_event event = grpc_completion_queue_next(
      callbacks_->cq(), gpr_time_from_millis(kLongestWaitMs, GPR_TIMESPAN), nullptr);
  if (event.type != GRPC_OP_COMPLETE) return;
  auto* const callback = static_cast<grpc_completion_queue_functor*>(event.tag);
  callback->functor_run(callback, event.success);
}

}  // namespace symbolon::api::internal
