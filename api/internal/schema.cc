#include "api/internal/schema.h"

#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/text_format.h>
#include <grpcpp/support/status.h>

#include <algorithm>
#include <utility>

namespace symbolon::api::internal {
namespace {

constexpr char kHealthProto[] = R"(
  name: "grpc/health/v1/health.proto" package: "grpc.health.v1" syntax: "proto3"
  message_type { name: "HealthCheckRequest" field { name: "service" number: 1 type: TYPE_STRING } }
  message_type { name: "HealthCheckResponse"
    field { name: "status" number: 1 type: TYPE_ENUM type_name: "ServingStatus" }
    enum_type { name: "ServingStatus" value { name: "UNKNOWN" number: 0 } value { name: "SERVING" number: 1 }
                value { name: "NOT_SERVING" number: 2 } value { name: "SERVICE_UNKNOWN" number: 3 } } }
  service { name: "Health"
    method { name: "Check" input_type: "HealthCheckRequest" output_type: "HealthCheckResponse" }
    method { name: "Watch" input_type: "HealthCheckRequest" output_type: "HealthCheckResponse"
             server_streaming: true } })";

google::protobuf::FileDescriptorProto ProtoOf(const google::protobuf::FileDescriptor& file) {
  google::protobuf::FileDescriptorProto proto;
  file.CopyTo(&proto);
  file.CopyJsonNameTo(&proto);
  file.CopySourceCodeInfoTo(&proto);
  return proto;
}

// The file, and then all that it imports.
void Describe(const google::protobuf::FileDescriptor& file, reflection::Files& files) {
  std::string described = ProtoOf(file).SerializeAsString();
  if (std::count(files.descriptors().begin(), files.descriptors().end(), described) != 0) return;
  files.add_descriptors(std::move(described));
  for (int i = 0; i < file.dependency_count(); ++i) Describe(*file.dependency(i), files);
}

}  // namespace

const google::protobuf::ServiceDescriptor& HealthService() {
  static google::protobuf::DescriptorPool pool;
  static const google::protobuf::FileDescriptor* const built = [] {
    google::protobuf::FileDescriptorProto file;
    google::protobuf::TextFormat::ParseFromString(kHealthProto, &file);
    return pool.BuildFile(file);
  }();
  return *built->service(0);
}

Schema::Schema(const std::vector<const google::protobuf::ServiceDescriptor*>& services,
               const std::vector<const google::protobuf::FileDescriptor*>& more_files) {
  for (const google::protobuf::FileDescriptor* file : more_files) Add(*file);
  for (const google::protobuf::ServiceDescriptor* service : services) {
    services_.emplace(service->full_name());
    Add(*service->file());
  }
}

void Schema::Add(const google::protobuf::FileDescriptor& file) {
  if (pool_.FindFileByName(file.name()) != nullptr) return;
  for (int i = 0; i < file.dependency_count(); ++i) Add(*file.dependency(i));
  pool_.BuildFile(ProtoOf(file));
}

reflection::Reply Schema::ReplyTo(const reflection::Request& request) const {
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
    reply.mutable_failure()->set_error_message("this API has no such file or symbol");
  }
  return reply;
}

}  // namespace symbolon::api::internal
