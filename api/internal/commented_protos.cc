#include "api/internal/commented_protos.h"

#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/descriptor_database.h>

asm(".section .rodata\nsymbolon_node_descriptors: .incbin \"" SYMBOLON_DESCRIPTORS
    "\"\nsymbolon_node_descriptors_end:\n"
    ".globl symbolon_node_descriptors\n.globl symbolon_node_descriptors_end\n.previous");
extern "C" const char symbolon_node_descriptors[], symbolon_node_descriptors_end[];

namespace symbolon::api::internal {
namespace {

// A pool builds the files of a database in the order of their imports.
google::protobuf::DescriptorDatabase* EmbeddedFiles() {
  static google::protobuf::SimpleDescriptorDatabase files;
  google::protobuf::FileDescriptorSet set;
  const auto size = static_cast<int>(symbolon_node_descriptors_end - symbolon_node_descriptors);
  if (!set.ParseFromArray(symbolon_node_descriptors, size)) return &files;
  for (const google::protobuf::FileDescriptorProto& file : set.file()) files.Add(file);
  return &files;
}

}  // namespace

const google::protobuf::DescriptorPool& CommentedProtos() {
  static const google::protobuf::DescriptorPool pool(EmbeddedFiles());
  return pool;
}

}  // namespace symbolon::api::internal
