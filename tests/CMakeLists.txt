find_package(GTest REQUIRED)
find_package(Python3 REQUIRED COMPONENTS Interpreter)
include(GoogleTest)

# In a unity build each target of the tests is one translation unit: most of a compiler's time goes into the same headers and templates.
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)

# symbolon_tests(name [OPTIMISED] [DEPENDS targets...] [LABELS labels...]): one executable of every *.cc in the
# current folder; each test of it is a test of ctest. Optimising the tests' own code takes longer than it saves, unless they simulate.
function(symbolon_tests name)
  cmake_parse_arguments(T "OPTIMISED" "" "DEPENDS;LABELS" ${ARGN})
  file(GLOB sources CONFIGURE_DEPENDS *.cc)
  if(NOT sources)
    return()
  endif()
  add_executable(${name}_test ${sources})
  target_link_libraries(${name}_test PRIVATE ${T_DEPENDS} GTest::gmock GTest::gtest_main)
  if(NOT T_OPTIMISED)
    target_compile_options(${name}_test PRIVATE -O0)
  endif()
  if(NOT T_LABELS)
    set(T_LABELS unit)
  endif()
  gtest_discover_tests(${name}_test DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 60
    PROPERTIES LABELS "${T_LABELS}" TIMEOUT 300)
endfunction()

foreach(room support base consensus scenarios exploration conformance/etcd ledger identity lookup storage api http node simulation client office cli desk service verifier system package compatibility bench lint)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${room}/CMakeLists.txt)
    add_subdirectory(${room})
  endif()
endforeach()
if(CMAKE_BUILD_TYPE STREQUAL Release AND NOT SYMBOLON_SANITIZE)
  add_subdirectory(sanitized)
endif()

set(SYMBOLON_MUTANTS "" CACHE STRING "Programs with one planted bug each, by the bugs' ids (empty: none)")
if(SYMBOLON_MUTANTS)
  add_subdirectory(mutants)
endif()

add_test(NAME architecture.rooms COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/architecture/rooms_test.py)
add_test(NAME architecture.format COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/architecture/format_test.py)
add_test(NAME architecture.data_protection COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/architecture/data_protection_test.py)
add_test(NAME architecture.hazards COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/architecture/hazards_test.py)
add_test(NAME architecture.manual COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/architecture/manual_test.py)
add_test(NAME architecture.locks COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/architecture/locks_test.py
  ${CMAKE_BINARY_DIR}/generated)
add_test(NAME mutants.fit_the_code COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/mutants/plant.py --check)
add_test(NAME mutants.leave_no_trace COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/mutants/no_trace.py
  ${CMAKE_BINARY_DIR}/build.ninja bin/symbolond bin/symbolon)
add_test(NAME alerts.rules COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/alerts/rules_test.py)

# A first run knows no durations. Long tests begin before the short ones, so that no core is idle at the end.
set_tests_properties(architecture.locks PROPERTIES COST 60)

# The second opinion: a model of Raft that shares no code with the core replays its traces.
add_test(NAME model.rules COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/model/model_test.py)
add_test(NAME model.replay_traces COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/model/replay_traces_test.py)
set_tests_properties(model.rules model.replay_traces PROPERTIES LABELS unit COST 20 TIMEOUT 300
  ENVIRONMENT "SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

add_test(NAME model.agreement COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/agreement/check.py)
set_tests_properties(model.agreement PROPERTIES LABELS unit COST 20 TIMEOUT 300)
