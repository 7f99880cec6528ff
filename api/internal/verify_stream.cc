#include "api/internal/verify_stream.h"

#include "api/internal/conversion.h"
#include "api/internal/status_conversion.h"

namespace symbolon::api::internal {
namespace {

constexpr size_t kWindow = 256;  // unanswered requests of one stream
// A client that has only a few requests in flight does not get so far ahead, and never waits for a pause.
constexpr int kEarlyRequestsForPause = 4;

v1::VerifyManyReply Failed(uint64_t id, const absl::Status& status) {
  const grpc::Status bounded = ToGrpc(status);
  v1::VerifyManyReply reply;
  reply.set_id(id);
  reply.set_error_code(static_cast<uint32_t>(bounded.error_code()));
  reply.set_error_message(bounded.error_message());
  return reply;
}

v1::VerifyManyReply Answered(uint64_t id, absl::StatusOr<Verified> verified) {
  if (!verified.ok()) return Failed(id, verified.status());
  v1::VerifyManyReply reply;
  reply.set_id(id);
  Write(*std::move(verified), reply.mutable_reply());
  return reply;
}

}  // namespace

VerifyStream* VerifyStream::Start(Runtime* runtime, grpc::CallbackServerContext* context,
                                  std::shared_ptr<Slot> slot) {
  auto stream = std::make_shared<VerifyStream>(runtime, context, std::move(slot));
  stream->self_ = stream;
  stream->Advance();
  return stream.get();
}

void VerifyStream::OnReadDone(bool ok) {
  const absl::Status admitted = ok ? readmission_.Check() : absl::OkStatus();
  if (ok && admitted.ok()) TakeRequest();
  {
    const std::lock_guard lock(mutex_);
    reading_ = taking_ = false;
    if (!ok || !admitted.ok()) read_all_ = true;
    refused_ = admitted;
  }
  Advance();
}

void VerifyStream::TakeRequest() {
  {
    const std::lock_guard lock(mutex_);
    ++waiting_;
    taking_ = true;
    early_requests_ = writing_ ? early_requests_ + 1 : 0;
  }
  const v1::VerifyManyRequest& request = request_.message;
  const uint64_t id = request.id();
  if (!request_.status.ok()) return Reply(Failed(id, request_.status));
  const uint64_t number = request.request().attestation_number();
  const auto freshness = Read(request.request().freshness());
  if (!freshness.ok()) return Reply(Failed(id, freshness.status()));
  WhenFresh(*runtime_, *context_, *freshness, broken_,
            [self = shared_from_this(), id, number](const absl::Status& fresh) {
              if (!fresh.ok()) return self->Reply(Failed(id, fresh));
              self->Answer(id, number);
            });
}

void VerifyStream::Answer(uint64_t id, uint64_t number) {
  absl::StatusOr<Verified> verified;
  {
    // While this is held the call is not done, and so the server is there.
    const std::lock_guard lock(server_mutex_);
    if (*broken_) return;
    verified = runtime_->backend->Verify(number, MayRead::kMemory);
    if (!verified.ok()) {
      const absl::Status begun = runtime_->Read(*context_, [self = shared_from_this(), id, number] {
        if (*self->broken_) return;
        self->Reply(Answered(id, self->runtime_->backend->Verify(number, MayRead::kDisk)));
      });
      if (begun.ok()) return;
      verified = begun;
    }
  }
  Reply(Answered(id, std::move(verified)));
}

void VerifyStream::Reply(v1::VerifyManyReply reply) {
  {
    const std::lock_guard lock(mutex_);
    --waiting_;
    replies_.push_back(std::move(reply));
  }
  Advance();
}

void VerifyStream::OnWriteDone(bool ok) {
  {
    const std::lock_guard lock(mutex_);
    writing_ = false;
    replies_.pop_front();
    if (!ok) *broken_ = true;
  }
  Advance();
}

void VerifyStream::OnCancel() {
  *broken_ = true;
  Advance();
}

void VerifyStream::OnDone() {
  {
    const std::lock_guard lock(server_mutex_);
    *broken_ = true;
  }
  const std::shared_ptr<VerifyStream> last = std::move(self_);
}

// An answer may stay in gRPC's buffer only if the next one is ready. Reads and writes take turns, so after one pause that
// holds until the requests run out. gRPC rounds the alarm's time up to the next millisecond.
void VerifyStream::Pause() {
  early_requests_ = 0;
  pausing_ = true;
  end_of_pause_ = std::make_unique<grpc::Alarm>();
  end_of_pause_->Set(gpr_now(GPR_CLOCK_MONOTONIC), [stream = weak_from_this()](bool) {
    const std::shared_ptr<VerifyStream> self = stream.lock();
    if (self == nullptr) return;
    {
      const std::lock_guard lock(self->mutex_);
      self->pausing_ = false;
    }
    self->Advance();
  });
}

void VerifyStream::Advance() {
  bool finish = false;
  bool read = false;
  absl::Status refused;
  const v1::VerifyManyReply* write = nullptr;
  grpc::WriteOptions options;
  {
    const std::lock_guard lock(mutex_);
    if (finished_) return;
    const bool answered = read_all_ && waiting_ == 0 && replies_.empty();
    if (!reading_ && !writing_ && (*broken_ || answered)) {
      finished_ = finish = true;
      refused = refused_;
    } else if (!*broken_) {
      if (!reading_ && !read_all_ && waiting_ + replies_.size() < kWindow) reading_ = read = true;
      const bool may_write = !writing_ && !taking_;
      const bool has_more = replies_.size() > 1;
      if (may_write && replies_.size() == 1 && reading_ && early_requests_ >= kEarlyRequestsForPause) Pause();
      if (may_write && !replies_.empty() && (has_more || !pausing_ || read_all_)) {
        writing_ = true;
        write = &replies_.front();
        if (has_more) {
          options.set_buffer_hint();
          early_requests_ = 0;
        }
      }
    }
  }
  if (finish) {
    slot_->Release();
    Finish(*broken_ ? grpc::Status(grpc::StatusCode::CANCELLED, "the client has gone") : ToGrpc(refused));
    return;
  }
  // The read starts first, so that a request which has arrived already ends it before the write ends.
  if (read) StartRead(&request_);
  if (write != nullptr) StartWrite(write, options);
}

}  // namespace symbolon::api::internal
