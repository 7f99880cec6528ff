# Whole nodes in one thread under one seed (tests/simulation/README.md).
file(GLOB sources CONFIGURE_DEPENDS *.cc)
set(tests ${sources})
list(FILTER sources EXCLUDE REGEX "(_test|main|cheap_crypto)\\.cc$")
list(FILTER tests INCLUDE REGEX "_test\\.cc$")
add_library(symbolon_simulation STATIC ${sources} ../consensus/invariants.cc)
target_link_libraries(symbolon_simulation PUBLIC symbolon_node symbolon_simulated_disk symbolon_test_support)
target_link_libraries(symbolon_simulation INTERFACE symbolon_allocator)
add_library(symbolon_cheap_crypto OBJECT cheap_crypto.cc)
target_link_libraries(symbolon_cheap_crypto PRIVATE symbolon_base)
target_precompile_headers(symbolon_cheap_crypto REUSE_FROM symbolon_headers)

add_executable(symbolon-sim main.cc)
target_link_libraries(symbolon-sim PRIVATE symbolon_cheap_crypto symbolon_simulation)

add_executable(simulation_test ${tests})
target_link_libraries(simulation_test PRIVATE symbolon_cheap_crypto symbolon_simulation GTest::gmock GTest::gtest_main)
symbolon_hot(symbolon_simulation)
symbolon_unoptimised(symbolon-sim)
symbolon_unoptimised(simulation_test)
symbolon_unit_tests(simulation)

symbolon_test(simulation.seeds_0..100 symbolon-sim --seeds 0..100)
set_tests_properties(simulation.seeds_0..100 PROPERTIES LABELS simulation COST 30 TIMEOUT 1200)
symbolon_test(simulation.one_liar symbolon-sim --liars 1 --seeds 0..30)
symbolon_test(simulation.two_liars symbolon-sim --liars 2 --seeds 0..15)
set_tests_properties(simulation.one_liar simulation.two_liars PROPERTIES LABELS simulation COST 30 TIMEOUT 1200)
# scripts/long-tests: two halves, one for each core of a small machine. Each must meet every kind of fault (must_see.cc).
foreach(seeds 0..1000 1000..2000)
  symbolon_long_test(seeds seeds_${seeds} symbolon-sim --seeds ${seeds})
endforeach()
symbolon_long_test(seeds one_liar symbolon-sim --liars 1 --seeds 0..300)
# Two processes: addresses, and with them hash orders, differ between them.
symbolon_test(simulation.one_seed_is_one_history
  bash -c "diff <('$<TARGET_FILE:symbolon-sim>' --seeds 0..40 --digests | grep -v core-hour) <('$<TARGET_FILE:symbolon-sim>' --seeds 0..40 --digests | grep -v core-hour)")
set_tests_properties(simulation.one_seed_is_one_history PROPERTIES LABELS simulation COST 20 TIMEOUT 300)

get_directory_property(simulations TESTS)
list(FILTER simulations EXCLUDE REGEX ^long)
symbolon_exhaustive(${simulations})
symbolon_exhaustive_targets(symbolon_simulation symbolon-sim simulation_test)
