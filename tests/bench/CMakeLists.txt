# symbolon-bench: measures this project beside etcd and plain gRPC on one machine (scripts/bench). scripts/long-tests runs each
# stage in a tiny size, and judges no time.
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
  set_source_files_properties(${out}.pb.cc ${out}.grpc.pb.cc PROPERTIES UNITY_GROUP ${stem})
  list(APPEND bench_sources ${out}.pb.cc ${out}.grpc.pb.cc)
endforeach()
add_library(symbolon_bench_proto STATIC EXCLUDE_FROM_ALL ${bench_sources})
set_target_properties(symbolon_bench_proto PROPERTIES UNITY_BUILD_MODE GROUP)
target_include_directories(symbolon_bench_proto SYSTEM PUBLIC ${bench_generated})
target_link_libraries(symbolon_bench_proto PUBLIC protobuf::libprotobuf gRPC::grpc++)
symbolon_generates(symbolon_bench_proto ${bench_sources})

add_library(call_counts MODULE EXCLUDE_FROM_ALL preload/call_counts.cc)
target_link_libraries(call_counts PRIVATE PkgConfig::sodium ${CMAKE_DL_LIBS})
target_compile_features(call_counts PRIVATE cxx_std_23)

file(GLOB sources CONFIGURE_DEPENDS *.cc)
add_executable(symbolon-bench EXCLUDE_FROM_ALL ${sources} ${CMAKE_SOURCE_DIR}/tests/identity/issued.cc)
# In a unity build the files of a group share a translation unit. Those of different groups may use the same names.
set_target_properties(symbolon-bench PROPERTIES UNITY_BUILD_MODE GROUP)
function(bench_unit group regex)
  list(FILTER sources INCLUDE REGEX "/(${regex})\\.cc$")
  set_source_files_properties(${sources} ${ARGN} PROPERTIES UNITY_GROUP ${group})
endfunction()
bench_unit(stages "audit_.*|echo|failover|learner|lookup|national|program|proof_size|setup|sustained|table|travellers|versions"
  ${CMAKE_SOURCE_DIR}/tests/identity/issued.cc)
bench_unit(beside_etcd "borders|bulk|etcd_.*|grpc_channel|main|office.*|options|people|ports|process_stats|sites|tls_files")
bench_unit(aged "aged.*|busy_office|postgres_server|tagging")
bench_unit(loads "bulk_symbolon|growth|load|locks|steady_load|symbolon_network|test_batches|turns|verifiers|writes")
target_link_libraries(symbolon-bench PRIVATE symbolon_cli symbolon_lookup symbolon_node symbolon_bench_proto GTest::gtest)
add_dependencies(symbolon-bench call_counts)
target_compile_definitions(symbolon-bench PRIVATE SYMBOLON_BUILD_TYPE="${CMAKE_BUILD_TYPE}"
  SYMBOLON_CALL_COUNTS_LIBRARY="$<TARGET_FILE:call_counts>"
  SYMBOLON_DESK_TESTS="${CMAKE_SOURCE_DIR}/tests/desk"
  SYMBOLON_POSTGRES_SCRIPT="${CMAKE_SOURCE_DIR}/scripts/postgres"
  OPENSSL_SUPPRESS_DEPRECATED)  # its contexts on the stack are the fastest reference

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS main.cc)
file(READ main.cc main)
string(REGEX MATCHALL "\"[a-z]+\", &Measure" stages "${main}")
list(TRANSFORM stages REPLACE "\"([a-z]+)\".*" "\\1")
foreach(stage IN LISTS stages)
  symbolon_long_test(bench bench.${stage} ${CMAKE_SOURCE_DIR}/tests/system/own_ports $<TARGET_FILE:symbolon-bench>
    --tiny --only ${stage})
  set_tests_properties(long.bench.${stage} PROPERTIES SKIP_REGULAR_EXPRESSION "\nskipped +${stage}")
endforeach()
# npm reaches no registry from a test's own loopback interface, so the browser's driver is installed before.
symbolon_long_test(bench bench.desk_packages ${CMAKE_SOURCE_DIR}/tests/desk/run --script /dev/null)
set_tests_properties(long.bench.desk_packages PROPERTIES FIXTURES_SETUP desk_packages)
set_tests_properties(long.bench.segments PROPERTIES FIXTURES_REQUIRED desk_packages)
