#pragma once
// proto/service/service.proto at run time.

#include <google/protobuf/descriptor.h>

namespace symbolon::serve::internal {

// With its comments. Its pool has the files that it imports, too.
const google::protobuf::FileDescriptor& CommentedProto();

}  // namespace symbolon::serve::internal
