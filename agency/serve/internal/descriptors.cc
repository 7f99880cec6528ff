#include "serve/internal/descriptors.h"

#include <google/protobuf/descriptor.pb.h>

#include "proto/service/service.pb.h"

asm(".section .rodata\nsymbolon_service_descriptors: .incbin \"" SYMBOLON_DESCRIPTORS
    "\"\nsymbolon_service_descriptors_end:\n"
    ".globl symbolon_service_descriptors\n.globl symbolon_service_descriptors_end\n.previous");
extern "C" const char symbolon_service_descriptors[], symbolon_service_descriptors_end[];

namespace symbolon::serve::internal {
namespace {

// The generated code has the same descriptors, but without their comments.
const google::protobuf::FileDescriptor* BuildCommented(google::protobuf::DescriptorPool& pool) {
  const google::protobuf::FileDescriptor& compiled = *service::v1::Error::descriptor()->file();
  for (int i = 0; i < compiled.dependency_count(); ++i) {
    google::protobuf::FileDescriptorProto imported;
    compiled.dependency(i)->CopyTo(&imported);
    pool.BuildFile(imported);
  }
  google::protobuf::FileDescriptorSet set;
  set.ParseFromArray(symbolon_service_descriptors,
                     static_cast<int>(symbolon_service_descriptors_end - symbolon_service_descriptors));
  return pool.BuildFile(set.file(0));
}

}  // namespace

const google::protobuf::FileDescriptor& CommentedProto() {
  static google::protobuf::DescriptorPool pool;
  static const google::protobuf::FileDescriptor* const file = BuildCommented(pool);
  return *file;
}

}  // namespace symbolon::serve::internal
