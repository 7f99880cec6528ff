# A network in a temporary folder, for these tests, those of the whole system, and benchmarks.
add_library(symbolon_test_network STATIC support/test_network.cc support/local_transport.cc)
target_link_libraries(symbolon_test_network PUBLIC symbolon_node)
symbolon_unoptimised(symbolon_test_network)

symbolon_tests(node DEPENDS symbolon_test_network symbolon_simulated_disk symbolon_test_support)
# These see Raft alone, through the header of its own tests, which has an EXPECT_OK of its own.
set_source_files_properties(message_guard_test.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
set_property(TEST unit.node PROPERTY COST 100)
