#pragma once
// Gives access to the descriptor of proto/service/service.proto at run time.

#include <google/protobuf/descriptor.h>

namespace symbolon::serve::internal {

// Returns the descriptor, including the source comments. Its pool has the files that it imports, too.
const google::protobuf::FileDescriptor& CommentedProto();

}  // namespace symbolon::serve::internal
