symbolon_tests(lookup DEPENDS symbolon_lookup)
target_compile_definitions(lookup_test PRIVATE SYMBOLON_SOURCE_DIR="${CMAKE_SOURCE_DIR}")

if(SYMBOLON_NODE_ONLY)
  return()
endif()

# Another implementation takes the other role.
add_executable(voprf_peer peer/voprf_peer.cc)
target_link_libraries(voprf_peer PRIVATE symbolon_lookup)
symbolon_unoptimised(voprf_peer)
find_program(NODE node REQUIRED)
symbolon_test(lookup.other_implementation ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/npm/voprf_test.mjs
  ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(lookup.other_implementation PROPERTIES LABELS system TIMEOUT 300)
