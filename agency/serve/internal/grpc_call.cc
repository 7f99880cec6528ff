#include "serve/internal/grpc_call.h"

#include <grpc/grpc_security_constants.h>
#include <grpc/support/time.h>

#include <algorithm>
#include <utility>

#include "api/internal/bounded.h"
#include "base/error_reason.h"
#include "base/json_reader.h"
#include "serve/internal/error_details.h"
#include "serve/internal/limits.h"
#include "serve/internal/messages.h"

namespace symbolon::serve::internal {
namespace {

grpc::ByteBuffer BufferOf(const std::string& bytes) {
  const grpc::Slice slice(bytes);
  return {&slice, 1};
}

}  // namespace

GrpcCall::~GrpcCall() {
  if (is_open_) context_.TryCancel();
  queue_.Shutdown();
  void* tag = nullptr;
  for (bool ok = false; queue_.Next(&tag, &ok);) {
  }
}

bool GrpcCall::Accept(grpc::AsyncGenericService& service, grpc::ServerCompletionQueue& arrivals) {
  context_.AsyncNotifyWhenDone(Begin(ending_));
  service.RequestCall(&context_, &stream_, &queue_, &arrivals, this);
  void* tag = nullptr;
  arrivals.Next(&tag, &is_open_);
  return is_open_;
}

std::string_view GrpcCall::Header(const char* name) const {
  const auto found = context_.client_metadata().find(name);
  if (found == context_.client_metadata().end()) return {};
  return {found->second.data(), found->second.size()};
}

std::string GrpcCall::ClientCertificate() const {
  const auto security = context_.auth_context();
  if (!security) return {};
  const auto values = security->FindPropertyValues(GRPC_X509_PEM_CERT_PROPERTY_NAME);
  return values.size() == 1 ? std::string(values[0].data(), values[0].size()) : "";
}

bool GrpcCall::HasGone() {
  return Await(ending_, std::chrono::milliseconds(0));
}

void* GrpcCall::Begin(Operation& operation) {
  operation = {.is_pending = true};
  return &operation;
}

bool GrpcCall::Await(const Operation& operation, std::chrono::milliseconds within) {
  const gpr_timespec deadline =
      within.count() == 0
          ? gpr_time_0(GPR_CLOCK_MONOTONIC)
          : gpr_time_add(gpr_now(GPR_CLOCK_MONOTONIC), gpr_time_from_millis(within.count(), GPR_TIMESPAN));
  while (operation.is_pending) {
    void* tag = nullptr;
    bool ok = false;
    if (queue_.AsyncNext(&tag, &ok, deadline) != grpc::CompletionQueue::GOT_EVENT) return false;
    *static_cast<Operation*>(tag) = {.is_pending = false, .ok = ok};
  }
  return true;
}

GrpcCall::Next GrpcCall::Read(google::protobuf::Message& request, std::chrono::milliseconds within) {
  if (!std::exchange(has_asked_, true)) stream_.Read(&incoming_, Begin(reading_));
  if (!Await(reading_, within)) return Next::kNothingYet;
  if (!reading_.ok) return Next::kEnd;
  has_asked_ = false;
  constexpr api::internal::Bounds kOfAnyRequest = {kMaxRequestBytesWithFiles, kMaxValuesOfRequest};
  const bool is_read = api::internal::ParseWithin(kOfAnyRequest, &incoming_, &request).ok();
  return is_read ? Next::kRequest : Next::kMalformed;
}

absl::Status GrpcCall::Write(const std::string& reply, bool more) {
  // The first reply takes the headers along, and gRPC would wait for them for ever.
  if (!std::exchange(has_replied_, true)) more = false;
  stream_.Write(BufferOf(reply), more ? grpc::WriteOptions().set_buffer_hint() : grpc::WriteOptions(),
                Begin(writing_));
  if (!Await(writing_, kMessageTimeout))
    return absl::DeadlineExceededError("the caller does not take its replies");
  return writing_.ok ? absl::OkStatus() : absl::CancelledError("the caller has gone");
}

void GrpcCall::Finish(const absl::Status& status) {
  if (writing_.is_pending) return;  // nothing gets past that reply
  if (const std::string reason = ReasonOf(status); !reason.empty())
    context_.AddTrailingMetadata("symbolon-reason", reason);
  // Clients refuse trailers of more than 8 KiB. Escapes triple a byte, and base64 adds a third.
  constexpr size_t kLongestMessage = 2000, kMostTrailerBytes = 7500;
  const std::string message = AsUtf8(std::string(status.message().substr(0, kLongestMessage)));
  const auto escaped =
      std::ranges::count_if(message, [](unsigned char c) { return c < ' ' || c > '~' || c == '%'; });
  std::string details = status.ok() ? "" : RpcStatusOf(status, message);
  if (message.size() + 2 * escaped + details.size() * 4 / 3 > kMostTrailerBytes) details.clear();
  stream_.Finish({static_cast<grpc::StatusCode>(status.code()), message, details}, Begin(writing_));
  is_open_ = !Await(writing_, kMessageTimeout);
}

void GrpcCall::FinishWith(const std::string& reply) {
  stream_.WriteAndFinish(BufferOf(reply), {}, grpc::Status::OK, Begin(writing_));
  is_open_ = !Await(writing_, kMessageTimeout);
}

}  // namespace symbolon::serve::internal
