// gRPC's own reflection service holds a thread for each stream and knows only v1alpha. This one answers from memory.

#include <google/protobuf/descriptor.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "api/internal/commented_protos.h"
#include "api/internal/readmission.h"
#include "api/internal/runtime.h"
#include "api/internal/schema.h"
#include "api/internal/service.h"
#include "proto/reflection.pb.h"

namespace symbolon::api::internal {

// Its longest text is the name of a host.
template <>
inline constexpr Bounds kBounds<reflection::Request> = {1024, 16};

namespace {

constexpr int kMaxReflectionStreams = 16;  // of one caller

std::vector<const google::protobuf::ServiceDescriptor*> ServicesOfNode() {
  std::vector<const google::protobuf::ServiceDescriptor*> services = {&HealthService()};
  for (const auto& [method, roles] : RpcRules()) {
    if (!method.starts_with("/symbolon.")) continue;
    const std::string name = method.substr(1, method.rfind('/') - 1);
    const auto* service = CommentedProtos().FindServiceByName(name);
    if (service != nullptr) services.push_back(service);
  }
  return services;
}

using ReflectionReactor = grpc::ServerBidiReactor<Bounded<reflection::Request>, reflection::Reply>;

// Reads the next question when the last answer is written, so it holds one of each. Deletes itself.
class ReflectionStream final : public ReflectionReactor {
 public:
  ReflectionStream(const Schema* schema, absl::StatusOr<std::shared_ptr<Slot>> slot, Readmission readmission)
      : schema_(schema), slot_(std::move(slot)), readmission_(readmission) {
    if (slot_.ok()) {
      StartRead(&request_);
    } else {
      End(slot_.status());
    }
  }

  void OnReadDone(bool ok) override {
    if (!ok) return End(absl::OkStatus());
    if (!request_.status.ok()) return End(request_.status);
    if (const absl::Status admitted = readmission_.Check(); !admitted.ok()) return End(admitted);
    reply_ = schema_->ReplyTo(request_.message);
    StartWrite(&reply_);
  }
  void OnWriteDone(bool ok) override {
    if (!ok) return End(absl::CancelledError("the client has gone"));
    StartRead(&request_);
  }
  void OnDone() override { delete this; }

 private:
  void End(const absl::Status& status) {
    if (slot_.ok()) (*slot_)->Release();
    Finish(ToGrpc(status));
  }

  const Schema* const schema_;
  const absl::StatusOr<std::shared_ptr<Slot>> slot_;
  Readmission readmission_;
  Bounded<reflection::Request> request_;
  reflection::Reply reply_;
};

class ReflectionService final : public Service {
 public:
  explicit ReflectionService(Runtime* runtime) : runtime_(runtime) {
    BidiStream("/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", &ReflectionService::Reflect);
    BidiStream("/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", &ReflectionService::Reflect);
  }

  ReflectionReactor* Reflect(grpc::CallbackServerContext* context) {
    return new ReflectionStream(&schema_, runtime_->Take(streams_, *context), Readmission(runtime_, context));
  }

 private:
  Runtime* const runtime_;
  const Schema schema_{ServicesOfNode()};
  Slots streams_{"reflection streams", kMaxReflectionStreams};
};

}  // namespace

std::unique_ptr<grpc::Service> MakeReflectionService(Runtime* runtime) {
  return std::make_unique<ReflectionService>(runtime);
}

}  // namespace symbolon::api::internal
