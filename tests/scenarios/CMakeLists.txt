file(GLOB driver CONFIGURE_DEPENDS driver/*.cc)
list(FILTER driver EXCLUDE REGEX "/main\\.cc$")
add_library(symbolon_scenarios STATIC ${driver} ../consensus/invariants.cc)
target_link_libraries(symbolon_scenarios PUBLIC symbolon_test_support)
symbolon_unoptimised(symbolon_scenarios)

symbolon_tests(scenario DEPENDS symbolon_scenarios)
target_compile_definitions(scenario_test PRIVATE SYMBOLON_SOURCE_DIR="${CMAKE_SOURCE_DIR}")

add_executable(symbolon-scenario driver/main.cc)
target_link_libraries(symbolon-scenario PRIVATE symbolon_scenarios)
symbolon_unoptimised(symbolon-scenario)
