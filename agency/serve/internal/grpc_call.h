#pragma once
// Wraps one asynchronous gRPC call in a blocking interface for the thread that answers it. Every wait has a timeout.

#include <absl/status/status.h>
#include <google/protobuf/message.h>
#include <grpcpp/generic/async_generic_service.h>
#include <grpcpp/grpcpp.h>

#include <chrono>
#include <string>
#include <string_view>

namespace symbolon::serve::internal {

// Not thread-safe.
class GrpcCall {
 public:
  enum class Next : uint8_t { kRequest, kEnd, kNothingYet, kMalformed };

  GrpcCall() = default;
  ~GrpcCall();  // cancels a call that was not finished
  GrpcCall(const GrpcCall&) = delete;
  GrpcCall& operator=(const GrpcCall&) = delete;

  // Waits for the headers of the next call. Returns false if the server has stopped.
  bool Accept(grpc::AsyncGenericService& service, grpc::ServerCompletionQueue& arrivals);

  const std::string& path() const { return context_.method(); }
  std::string_view Header(const char* name) const;
  // Returns the client certificate that TLS has verified, in PEM, or an empty string.
  std::string ClientCertificate() const;
  // Whether the caller has cancelled the call, or its deadline has passed. It does not wait. Ask only before Finish.
  bool HasGone();

  Next Read(google::protobuf::Message& request, std::chrono::milliseconds within);
  // Sends a reply. With `more`, it may be buffered until the next reply. Fails if the caller has gone or does not
  // read it.
  absl::Status Write(const std::string& reply, bool more = false);
  void Finish(const absl::Status& status);
  // Sends the reply and finishes the call in one step.
  void FinishWith(const std::string& reply);

 private:
  struct Operation {
    bool is_pending = false;
    bool ok = false;
  };
  static void* Begin(Operation& operation);
  // Returns false on a timeout.
  bool Await(const Operation& operation, std::chrono::milliseconds within);

  grpc::CompletionQueue queue_;
  grpc::GenericServerContext context_;
  grpc::GenericServerAsyncReaderWriter stream_{&context_};
  grpc::ByteBuffer incoming_;
  Operation reading_, writing_, ending_;
  bool has_asked_ = false;  // a read was started, and its request was not taken yet
  bool has_replied_ = false;
  bool is_open_ = false;
};

}  // namespace symbolon::serve::internal
