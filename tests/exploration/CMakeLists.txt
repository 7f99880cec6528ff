# symbolon-explore, and its short version as tests.
add_library(symbolon_exploration STATIC catalogue.cc coverage.cc explorer.cc history.cc node.cc renaming.cc scene.cc
  scene_text.cc state_store.cc symmetry.cc worlds.cc ../consensus/invariants.cc)
target_link_libraries(symbolon_exploration PUBLIC symbolon_test_support absl::flat_hash_map absl::hash absl::inlined_vector)

add_executable(symbolon-explore main.cc)
target_link_libraries(symbolon-explore PRIVATE symbolon_exploration)

add_executable(exploration_test exploration_test.cc parts_test.cc)
target_link_libraries(exploration_test PRIVATE symbolon_exploration GTest::gtest_main)
gtest_discover_tests(exploration_test DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 60 PROPERTIES LABELS unit TIMEOUT 300)
symbolon_cold(symbolon_exploration symbolon-explore exploration_test)
