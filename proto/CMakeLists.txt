# Generated C++ of the .proto files. Only api/ may include it (it pulls in gRPC).
get_target_property(PROTOC_BINARY protobuf::protoc IMPORTED_LOCATION)
file(GLOB protos CONFIGURE_DEPENDS *.proto)
set(generated ${CMAKE_BINARY_DIR}/generated)
set(sources)
foreach(proto ${protos})
  get_filename_component(stem ${proto} NAME_WE)
  set(out ${generated}/proto/${stem})
  add_custom_command(
    OUTPUT ${out}.pb.cc ${out}.pb.h ${out}.grpc.pb.cc ${out}.grpc.pb.h
    COMMAND ${CMAKE_COMMAND} -E make_directory ${generated}
    COMMAND protobuf::protoc -I ${CMAKE_SOURCE_DIR} --cpp_out=${generated} --grpc_out=${generated}
            --plugin=protoc-gen-grpc=$<TARGET_FILE:gRPC::grpc_cpp_plugin> ${proto}
    DEPENDS ${protos})
  list(APPEND sources ${out}.pb.cc ${out}.grpc.pb.cc)
endforeach()
add_library(symbolon_proto STATIC ${sources})
# Each generated file has two static arrays of the same names. To share a translation unit, they get a suffix for each file.
set_target_properties(symbolon_proto PROPERTIES UNITY_BUILD_UNIQUE_ID PROTO_FILE UNITY_BUILD_CODE_BEFORE_INCLUDE [[
#include <google/protobuf/generated_message_reflection.h>
#define PROTO_JOIN(name, file) name##file
#define PROTO_NAME(name, file) PROTO_JOIN(name, file)
#define schemas PROTO_NAME(schemas_, PROTO_FILE)
#define file_default_instances PROTO_NAME(instances_, PROTO_FILE)]])
# Current versions have further such names, which change from release to release.
if(Protobuf_VERSION VERSION_GREATER_EQUAL 4)
  set_target_properties(symbolon_proto PROPERTIES UNITY_BUILD_CODE_BEFORE_INCLUDE "")
  set(messages ${sources})
  list(FILTER messages EXCLUDE REGEX "\\.grpc\\.pb\\.")
  set_source_files_properties(${messages} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()
target_compile_options(symbolon_proto PRIVATE $<$<BOOL:${SYMBOLON_QUICK_BUILD}>:-O1>)
symbolon_link_first(symbolon_proto)
target_include_directories(symbolon_proto SYSTEM PUBLIC ${generated})
target_link_libraries(symbolon_proto PUBLIC protobuf::libprotobuf gRPC::grpc++)
symbolon_generates(symbolon_proto ${sources})

# symbolon_embed_descriptors(target source protos...): generated code has no comments, which reflection should show. So `source`
# gets the path of a FileDescriptorSet with comments as SYMBOLON_DESCRIPTORS, and embeds it with .incbin.
function(symbolon_embed_descriptors target source)
  set(descriptors ${CMAKE_CURRENT_BINARY_DIR}/${target}.descriptors)
  add_custom_command(
    OUTPUT ${descriptors}
    COMMAND protobuf::protoc -I ${CMAKE_SOURCE_DIR} --descriptor_set_out=${descriptors} --include_source_info ${ARGN}
    DEPENDS ${ARGN})
  set_source_files_properties(${source} PROPERTIES OBJECT_DEPENDS ${descriptors} COMPILE_DEFINITIONS SYMBOLON_DESCRIPTORS="${descriptors}")
  # ccache does not see what .incbin reads.
  set_property(TARGET ${target} PROPERTY CXX_COMPILER_LAUNCHER env CCACHE_EXTRAFILES=${descriptors} ${CMAKE_CXX_COMPILER_LAUNCHER})
endfunction()
