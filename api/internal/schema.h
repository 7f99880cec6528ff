#pragma once
// The answers of gRPC's server reflection.

#include <google/protobuf/descriptor.h>

#include <set>
#include <string>
#include <vector>

#include "proto/reflection.pb.h"

namespace symbolon::api::internal {

// Describes the given services and their files, and nothing else that the program has. Thread-safe.
class Schema {
 public:
  // It keeps copies of the services' file descriptors.
  explicit Schema(const std::vector<const google::protobuf::ServiceDescriptor*>& services);

  reflection::Reply ReplyTo(const reflection::Request& request) const;

 private:
  void Add(const google::protobuf::FileDescriptor& file);

  google::protobuf::DescriptorPool pool_;
  std::set<std::string> services_;
};

}  // namespace symbolon::api::internal
