# symbolon-bench: measures this project beside etcd and plain gRPC on one machine (scripts/bench). Not a test:
# it asserts nothing, ctest does not run it, and only scripts/bench builds it.
get_target_property(PROTOC_BINARY protobuf::protoc IMPORTED_LOCATION)
set(bench_generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
set(bench_sources)
foreach(stem etcd_kv echo)
  set(out ${bench_generated}/${stem})
  add_custom_command(
    OUTPUT ${out}.pb.cc ${out}.pb.h ${out}.grpc.pb.cc ${out}.grpc.pb.h
    COMMAND ${CMAKE_COMMAND} -E make_directory ${bench_generated}
    COMMAND protobuf::protoc -I ${CMAKE_CURRENT_SOURCE_DIR} --cpp_out=${bench_generated} --grpc_out=${bench_generated}
            --plugin=protoc-gen-grpc=$<TARGET_FILE:gRPC::grpc_cpp_plugin> ${CMAKE_CURRENT_SOURCE_DIR}/${stem}.proto
    DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${stem}.proto)
  list(APPEND bench_sources ${out}.pb.cc ${out}.grpc.pb.cc)
endforeach()
add_library(symbolon_bench_proto STATIC ${bench_sources})
set_target_properties(symbolon_bench_proto PROPERTIES UNITY_BUILD OFF)
target_include_directories(symbolon_bench_proto SYSTEM PUBLIC ${bench_generated})
target_link_libraries(symbolon_bench_proto PUBLIC protobuf::libprotobuf gRPC::grpc++)

file(GLOB sources CONFIGURE_DEPENDS *.cc)
add_executable(symbolon-bench EXCLUDE_FROM_ALL ${sources} ${CMAKE_SOURCE_DIR}/tests/identity/issued.cc)
set_target_properties(symbolon-bench PROPERTIES UNITY_BUILD OFF)  # the clusters that are compared have functions of one name
target_link_libraries(symbolon-bench PRIVATE symbolon_cli symbolon_lookup symbolon_node symbolon_bench_proto GTest::gtest)
target_compile_definitions(symbolon-bench PRIVATE SYMBOLON_BUILD_TYPE="${CMAKE_BUILD_TYPE}")
set_source_files_properties(desk.cc PROPERTIES COMPILE_DEFINITIONS SYMBOLON_DESK_TESTS="${CMAKE_SOURCE_DIR}/tests/desk")
