# symbolon-explore, and its short version as tests.
add_library(symbolon_exploration STATIC catalogue.cc coverage.cc explorer.cc history.cc node.cc renaming.cc scene.cc
  scene_text.cc state_store.cc symmetry.cc worlds.cc ../consensus/invariants.cc)
target_link_libraries(symbolon_exploration PUBLIC symbolon_test_support absl::flat_hash_map absl::hash absl::inlined_vector)
target_link_libraries(symbolon_exploration INTERFACE symbolon_allocator)

add_executable(symbolon-explore main.cc)
target_link_libraries(symbolon-explore PRIVATE symbolon_exploration)

add_executable(exploration_test exploration_test.cc parts_test.cc)
target_link_libraries(exploration_test PRIVATE symbolon_exploration GTest::gtest_main)
symbolon_unit_tests(exploration)
set_property(TEST unit.exploration PROPERTY COST 50)
symbolon_exhaustive(unit.exploration)
symbolon_exhaustive_targets(symbolon_exploration symbolon-explore exploration_test)
symbolon_hot(symbolon_exploration)
symbolon_unoptimised(symbolon-explore)
symbolon_unoptimised(exploration_test)
