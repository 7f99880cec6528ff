symbolon_room(node DEPENDS symbolon_api symbolon_http symbolon_storage symbolon_lookup absl::flat_hash_map absl::flat_hash_set absl::synchronization prometheus-cpp::core)
target_compile_definitions(symbolon_node PRIVATE SYMBOLON_VERSION="${PROJECT_VERSION}")
add_executable(symbolond main.cc)
target_link_libraries(symbolond PRIVATE symbolon_node symbolon_version)
target_precompile_headers(symbolond REUSE_FROM symbolon_headers)
# After a load of large batches the C library's allocator is slow, and a verification takes a third longer. Sanitizers have
# their own.
if(NOT SYMBOLON_SANITIZE)
  target_link_libraries(symbolond PRIVATE PkgConfig::jemalloc)
endif()
