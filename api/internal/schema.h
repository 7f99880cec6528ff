#pragma once
// Answers gRPC server reflection requests.

#include <google/protobuf/descriptor.h>

#include <set>
#include <string>
#include <vector>

#include "proto/reflection.pb.h"

namespace symbolon::api::internal {

// Returns the descriptor of gRPC's standard health service, which the library does not export.
const google::protobuf::ServiceDescriptor& HealthService();

// Describes only the given services and their .proto files, and hides the program's other descriptors. Thread-safe.
class Schema {
 public:
  // Copies the services' file descriptors, and `more_files`, which no service needs to import.
  explicit Schema(const std::vector<const google::protobuf::ServiceDescriptor*>& services,
                  const std::vector<const google::protobuf::FileDescriptor*>& more_files = {});

  reflection::Reply ReplyTo(const reflection::Request& request) const;

 private:
  void Add(const google::protobuf::FileDescriptor& file);

  google::protobuf::DescriptorPool pool_;
  std::set<std::string> services_;
};

}  // namespace symbolon::api::internal
