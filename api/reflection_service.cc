// gRPC's own reflection service holds a thread for each stream and knows only v1alpha. This one answers from memory.

#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>

#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "api/internal/readmission.h"
#include "api/internal/runtime.h"
#include "api/internal/service.h"
#include "proto/reflection.pb.h"

namespace symbolon::api::internal {

// Its longest text is the name of a host.
template <>
inline constexpr Bounds kBounds<reflection::Request> = {1024, 16};

namespace {

constexpr int kMaxReflectionStreams = 16;  // of one caller

// The node's services and their files, and nothing else that the program has. Thread-safe.
class NodeSchema {
 public:
  NodeSchema() {
    for (const auto& [method, roles] : RpcRules()) {
      if (!method.starts_with("/symbolon.")) continue;
      const std::string name = method.substr(1, method.rfind('/') - 1);
      const auto* service = google::protobuf::DescriptorPool::generated_pool()->FindServiceByName(name);
      if (service != nullptr && services_.insert(name).second) Add(*service->file());
    }
  }

  reflection::Reply ReplyTo(const reflection::Request& request) const {
    reflection::Reply reply;
    reply.set_valid_host(request.host());
    *reply.mutable_original_request() = request;
    const google::protobuf::FileDescriptor* file = nullptr;
    if (request.has_file_by_filename()) file = pool_.FindFileByName(request.file_by_filename());
    if (request.has_file_containing_symbol())
      file = pool_.FindFileContainingSymbol(request.file_containing_symbol());
    if (file != nullptr) {
      Describe(*file, *reply.mutable_files());
    } else if (request.has_list_services()) {
      for (const std::string& name : services_) reply.mutable_services()->add_services()->set_name(name);
    } else if (pool_.FindMessageTypeByName(request.all_extension_numbers_of_type()) != nullptr) {
      reply.mutable_extensions()->set_base_type_name(request.all_extension_numbers_of_type());
    } else {
      reply.mutable_failure()->set_error_code(grpc::StatusCode::NOT_FOUND);
      reply.mutable_failure()->set_error_message("the API of this node has no such file or symbol");
    }
    return reply;
  }

 private:
  static google::protobuf::FileDescriptorProto ProtoOf(const google::protobuf::FileDescriptor& file) {
    google::protobuf::FileDescriptorProto proto;
    file.CopyTo(&proto);
    file.CopyJsonNameTo(&proto);
    return proto;
  }

  // The file, and then all that it imports.
  static void Describe(const google::protobuf::FileDescriptor& file, reflection::Files& files) {
    std::string described = ProtoOf(file).SerializeAsString();
    if (std::ranges::count(files.descriptors(), described) != 0) return;
    files.add_descriptors(std::move(described));
    for (int i = 0; i < file.dependency_count(); ++i) Describe(*file.dependency(i), files);
  }

  void Add(const google::protobuf::FileDescriptor& file) {
    if (pool_.FindFileByName(file.name()) != nullptr) return;
    for (int i = 0; i < file.dependency_count(); ++i) Add(*file.dependency(i));
    pool_.BuildFile(ProtoOf(file));
  }

  google::protobuf::DescriptorPool pool_;
  std::set<std::string> services_;
};

using ReflectionReactor = grpc::ServerBidiReactor<Bounded<reflection::Request>, reflection::Reply>;

// Reads the next question when the last answer is written, so it holds one of each. Deletes itself.
class ReflectionStream final : public ReflectionReactor {
 public:
  ReflectionStream(const NodeSchema* schema, absl::StatusOr<std::shared_ptr<Slot>> slot,
                   Readmission readmission)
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

  const NodeSchema* const schema_;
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
  const NodeSchema schema_;
  Slots streams_{"reflection streams", kMaxReflectionStreams};
};

}  // namespace

std::unique_ptr<grpc::Service> MakeReflectionService(Runtime* runtime) {
  return std::make_unique<ReflectionService>(runtime);
}

}  // namespace symbolon::api::internal
