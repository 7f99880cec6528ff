#pragma once
// A stream of what lies on the disk.

#include <grpcpp/support/server_callback.h>

#include <atomic>
#include <deque>
#include <functional>
#include <memory>
#include <utility>

#include "api/internal/readmission.h"
#include "api/internal/runtime.h"
#include "api/internal/status_conversion.h"

namespace symbolon::api::internal {

// Reads a chunk on a worker thread, writes it out message by message as fast as the client takes it, reads the
// next. Exactly one of these is going on at any time, so that nothing here needs a lock; a cancelled call
// ends at its next step. Deletes itself.
template <typename Message>
class ChunkStream final : public grpc::ServerWriteReactor<Message> {
 public:
  using Chunk = std::deque<Message>;
  // Fills an empty chunk, unless that was all. An error behind some messages must come again when it is called again.
  using Fill = std::function<absl::Status(const std::atomic<bool>& cancelled, Chunk* chunk)>;

  ChunkStream(Runtime* runtime, const grpc::CallbackServerContext* context, std::shared_ptr<Slot> slot,
              Fill fill)
      : runtime_(runtime), readmission_(runtime, context), slot_(std::move(slot)), fill_(std::move(fill)) {
    ReadChunk();
  }

  void OnWriteDone(bool ok) override {
    if (!ok || cancelled_) return Stop({grpc::StatusCode::CANCELLED, "the client has gone"});
    if (const absl::Status admitted = readmission_.Check(); !admitted.ok()) return Stop(ToGrpc(admitted));
    chunk_.pop_front();
    if (!chunk_.empty()) return WriteFront();
    ReadChunk();
  }

  void OnCancel() override { cancelled_ = true; }
  void OnDone() override { delete this; }

 private:
  void ReadChunk() {
    runtime_->readers.Run([this] {
      const absl::Status status = fill_(cancelled_, &chunk_);
      if (chunk_.empty()) return Stop(ToGrpc(status));
      WriteFront();
    });
  }

  // Without gRPC's buffer hint: a write so marked was seen to wait for seconds until something else was sent.
  void WriteFront() { this->StartWrite(&chunk_.front()); }

  void Stop(grpc::Status status) {
    slot_->Release();
    this->Finish(std::move(status));
  }

  Runtime* runtime_;
  Readmission readmission_;
  std::shared_ptr<Slot> slot_;
  const Fill fill_;
  Chunk chunk_;
  std::atomic<bool> cancelled_ = false;
};

}  // namespace symbolon::api::internal
