#pragma once
// The server's side of VerifyMany.

#include <absl/base/thread_annotations.h>
#include <grpcpp/alarm.h>
#include <grpcpp/support/server_callback.h>

#include <atomic>
#include <deque>
#include <memory>
#include <mutex>

#include "api/internal/bounded.h"
#include "api/internal/readmission.h"
#include "api/internal/runtime.h"
#include "proto/verification.pb.h"

namespace symbolon::api::internal {

// Takes requests while fewer than a window's worth are unanswered, so that a client that does not read its
// answers stops being read. Answers go out in the order in which they are ready. Thread-safe; keeps itself
// alive.
//
// A packet costs more than a proof, so answers share packets while the client sends requests without waiting.
class VerifyStream final
    : public grpc::ServerBidiReactor<Bounded<v1::VerifyManyRequest>, v1::VerifyManyReply>,
      public std::enable_shared_from_this<VerifyStream> {
 public:
  static VerifyStream* Start(Runtime* runtime, grpc::CallbackServerContext* context,
                             std::shared_ptr<Slot> slot);

  VerifyStream(Runtime* runtime, grpc::CallbackServerContext* context, std::shared_ptr<Slot> slot)
      : runtime_(runtime), context_(context), slot_(std::move(slot)), readmission_(runtime, context) {}

  void OnReadDone(bool ok) override;
  void OnWriteDone(bool ok) override;
  void OnCancel() override;
  void OnDone() override;

 private:
  void TakeRequest();
  // Replies, or leaves that to a thread that may wait for the disk.
  void Answer(uint64_t id, uint64_t number);
  void Reply(v1::VerifyManyReply reply);
  // Starts what may be started now: the next read, the next write or the end of the call.
  void Advance();
  // Holds the only ready answer back until the next one is ready, but for at most about a millisecond.
  void Pause() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  Runtime* runtime_;
  grpc::CallbackServerContext* context_;
  std::shared_ptr<Slot> slot_;
  Readmission readmission_;  // of the running read
  const std::shared_ptr<std::atomic<bool>> broken_ = std::make_shared<std::atomic<bool>>(false);
  std::shared_ptr<VerifyStream> self_;

  std::mutex server_mutex_;                                          // held while an answer begins
  Bounded<v1::VerifyManyRequest> request_;                           // of the running read
  std::mutex mutex_;                                                 // guards all below
  size_t waiting_ ABSL_GUARDED_BY(mutex_) = 0;                       // requests that are not in replies_ yet
  std::deque<v1::VerifyManyReply> replies_ ABSL_GUARDED_BY(mutex_);  // front: being written, when writing_
  bool reading_ ABSL_GUARDED_BY(mutex_) = false;
  // The running read has ended, and its request is being answered.
  bool taking_ ABSL_GUARDED_BY(mutex_) = false;
  bool writing_ ABSL_GUARDED_BY(mutex_) = false;
  // How many successive requests have arrived while an answer was written in a packet of its own.
  int early_requests_ ABSL_GUARDED_BY(mutex_) = 0;
  bool pausing_ ABSL_GUARDED_BY(mutex_) = false;
  std::unique_ptr<grpc::Alarm> end_of_pause_ ABSL_GUARDED_BY(mutex_);
  bool read_all_ ABSL_GUARDED_BY(mutex_) = false;
  absl::Status refused_ ABSL_GUARDED_BY(mutex_);  // the caller is no longer admitted
  bool finished_ ABSL_GUARDED_BY(mutex_) = false;
};

}  // namespace symbolon::api::internal
