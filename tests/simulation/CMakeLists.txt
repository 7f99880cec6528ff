# Whole nodes in one thread under one seed (tests/simulation/README.md).
file(GLOB sources CONFIGURE_DEPENDS *.cc)
set(tests ${sources})
list(FILTER sources EXCLUDE REGEX "(_test|main|cheap_crypto)\\.cc$")
list(FILTER tests INCLUDE REGEX "_test\\.cc$")
add_library(symbolon_simulation STATIC ${sources} ../consensus/invariants.cc)
target_link_libraries(symbolon_simulation PUBLIC symbolon_node symbolon_simulated_disk symbolon_test_support)
target_link_options(symbolon_simulation INTERFACE LINKER:--wrap=d2i_X509)
if(NOT SYMBOLON_SANITIZE)
  target_link_libraries(symbolon_simulation INTERFACE PkgConfig::jemalloc)
endif()
add_executable(symbolon-sim main.cc cheap_crypto.cc)
target_link_libraries(symbolon-sim PRIVATE symbolon_simulation)

add_executable(simulation_test ${tests} cheap_crypto.cc)
target_link_libraries(simulation_test PRIVATE symbolon_simulation GTest::gmock GTest::gtest_main)
symbolon_cold(symbolon_simulation symbolon-sim simulation_test)
symbolon_unit_tests(simulation)

add_test(NAME simulation.seeds_0..100 COMMAND symbolon-sim --seeds 0..100)
set_tests_properties(simulation.seeds_0..100 PROPERTIES LABELS simulation COST 30 TIMEOUT 1200)
add_test(NAME simulation.one_liar COMMAND symbolon-sim --liars 1 --seeds 0..30)
add_test(NAME simulation.two_liars COMMAND symbolon-sim --liars 2 --seeds 0..15)
set_tests_properties(simulation.one_liar simulation.two_liars PROPERTIES LABELS simulation COST 30 TIMEOUT 1200)
# scripts/long-tests: two halves, one for each core of a small machine. Each must meet every kind of fault (must_see.cc).
foreach(seeds 0..1000 1000..2000)
  symbolon_long_test(seeds seeds_${seeds} symbolon-sim --seeds ${seeds})
endforeach()
symbolon_long_test(seeds one_liar symbolon-sim --liars 1 --seeds 0..300)
# Two processes: addresses, and with them hash orders, differ between them.
add_test(NAME simulation.one_seed_is_one_history
  COMMAND bash -c "diff <('$<TARGET_FILE:symbolon-sim>' --seeds 0..40 --digests | grep -v core-hour) <('$<TARGET_FILE:symbolon-sim>' --seeds 0..40 --digests | grep -v core-hour)")
set_tests_properties(simulation.one_seed_is_one_history PROPERTIES LABELS simulation COST 20 TIMEOUT 300)
