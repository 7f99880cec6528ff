#pragma once
// The node's .proto files with their comments, which the generated code lacks.

#include <google/protobuf/descriptor.h>

namespace symbolon::api::internal {

// Thread-safe.
const google::protobuf::DescriptorPool& CommentedProtos();

}  // namespace symbolon::api::internal
