find_package(GTest REQUIRED)
# The Python that set-up installs comes first. A version manager's own build is usually much slower.
set(Python3_ROOT_DIR /usr)
find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)

# These tests hash passphrases at the real cost, and sync their files. All others preload support/cheap_passphrases.c and
# support/no_syncs.c.
set(without_shortcuts "^(compatibility|long|sanitized)\\.|^system\\.(clerks|founding)_test$|^unit\\.(base|cli|storage)(\\.matrices)?$")
function(symbolon_shortcuts test)
  set_property(TEST ${test} APPEND PROPERTY ENVIRONMENT_MODIFICATION LD_PRELOAD=set:$<TARGET_FILE:shortcuts>)
endfunction()

# symbolon_test(name program arguments... [CONFIGURATIONS tier]): a test whose processor time ctest prints before its summary.
# The program may be a target.
set(times ${CMAKE_BINARY_DIR}/Testing/processor-times)
set(postgres_template ${CMAKE_BINARY_DIR}/Testing/postgres-template.tar)
set(processor_time ${Python3_EXECUTABLE} -S ${CMAKE_CURRENT_SOURCE_DIR}/support/processor_time.py ${times})
function(symbolon_test name program)
  if(TARGET ${program})
    set(program ${CMAKE_CROSSCOMPILING_EMULATOR} $<TARGET_FILE:${program}>)
  endif()
  if(SYMBOLON_SANITIZE)
    list(PREPEND program ${CMAKE_SOURCE_DIR}/tests/sanitized/run)
  endif()
  add_test(NAME ${name} COMMAND ${processor_time} ${name} ${program} ${ARGN})
  # GoogleTest and unittest succeed when a filter matches no case.
  set_property(TEST ${name} PROPERTY FAIL_REGULAR_EXPRESSION " 0 tests from 0 test suites" "Ran 0 tests")
  if(NOT name MATCHES "${without_shortcuts}" AND NOT CMAKE_CROSSCOMPILING)
    symbolon_shortcuts(${name})
  endif()
  if(NOT name MATCHES "^long\\." AND NOT SYMBOLON_SANITIZE)
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT_MODIFICATION
      SYMBOLON_FORK_SERVER=set:$<TARGET_FILE:fork_server> SYMBOLON_POSTGRES_TEMPLATE=set:${postgres_template})
  endif()
endfunction()
list(JOIN processor_time "' '" print_times)
file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/CTestCustom.cmake CONTENT [[
set(CTEST_CUSTOM_PRE_TEST "rm -rf '@times@' '@postgres_template@'")
set(CTEST_CUSTOM_POST_TEST "'@print_times@'")
]])

# The tiers of tests/testing.md. A test belongs to scripts/test, unless one of these functions says otherwise.
#
# symbolon_exhaustive(tests...): only for scripts/test --all.
function(symbolon_exhaustive)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS exhaustive)
endfunction()
# symbolon_exhaustive_targets(targets...): only exhaustive or long tests need them, so a plain scripts/test does not build them.
function(symbolon_exhaustive_targets)
  set_target_properties(${ARGN} PROPERTIES SYMBOLON_EXHAUSTIVE ON)
endfunction()
# The target `suite` is `all` without them.
add_custom_target(suite)
function(symbolon_add_to_suite folder)
  get_directory_property(targets DIRECTORY ${folder} BUILDSYSTEM_TARGETS)
  foreach(target IN LISTS targets)
    get_target_property(excluded ${target} EXCLUDE_FROM_ALL)
    get_target_property(exhaustive ${target} SYMBOLON_EXHAUSTIVE)
    if(NOT excluded AND NOT exhaustive)
      add_dependencies(suite ${target})
    endif()
  endforeach()
  get_directory_property(subfolders DIRECTORY ${folder} SUBDIRECTORIES)
  foreach(subfolder IN LISTS subfolders)
    symbolon_add_to_suite(${subfolder})
  endforeach()
endfunction()
cmake_language(DEFER DIRECTORY ${CMAKE_SOURCE_DIR} CALL symbolon_add_to_suite ${CMAKE_SOURCE_DIR})

function(quick name)
  set_property(GLOBAL PROPERTY SYMBOLON_QUICK_${name} "${ARGN}")
  set_property(GLOBAL APPEND PROPERTY SYMBOLON_UNKNOWN_QUICK_TESTS ${name})
endfunction()
include(quick_suite.cmake)
# symbolon_process_test(name [FILE source] [ENVIRONMENT variables...] COMMAND command...): a test that starts the programs. It is
# exhaustive, unless quick_suite.cmake lists it whole. Cases of the source that are listed there also form the test <name>.quick.
function(symbolon_process_test name)
  cmake_parse_arguments(T "" FILE "ENVIRONMENT;COMMAND" ${ARGN})
  get_property(unknown GLOBAL PROPERTY SYMBOLON_UNKNOWN_QUICK_TESTS)
  get_property(cases GLOBAL PROPERTY SYMBOLON_QUICK_${name})
  symbolon_test(${name} ${T_COMMAND})
  set(tests ${name})
  list(APPEND T_ENVIRONMENT SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  if(cases)
    set(filters)
    file(READ ${T_FILE} source)
    foreach(case IN LISTS cases)
      # Node's runner succeeds if a pattern fits no case.
      if(NOT source MATCHES "(def |\ntest\\(')${case}")
        message(FATAL_ERROR "tests/quick_suite.cmake names a case that ${T_FILE} does not have: ${case}")
      elseif(T_FILE MATCHES "\\.py$")
        list(APPEND filters -k ${case})
      else()
        list(APPEND filters "--test-name-pattern=^${case}")
      endif()
    endforeach()
    symbolon_test(${name}.quick ${T_COMMAND} ${filters} CONFIGURATIONS quick)
    list(APPEND tests ${name}.quick)
  endif()
  # COST: they begin before the short tests, so that no core is idle at the end.
  set_tests_properties(${tests} PROPERTIES LABELS system COST 30 TIMEOUT 900
    ENVIRONMENT "${T_ENVIRONMENT}")
  if(cases OR NOT name IN_LIST unknown)
    symbolon_exhaustive(${name})
  endif()
  list(REMOVE_ITEM unknown ${name})
  set_property(GLOBAL PROPERTY SYMBOLON_UNKNOWN_QUICK_TESTS ${unknown})
endfunction()

# symbolon_check(name command...): for .ci/run, unless slow_tests.txt lists it.
function(symbolon_check name)
  symbolon_test(${name} ${ARGN} CONFIGURATIONS checks)
  set_tests_properties(${name} PROPERTIES LABELS checks TIMEOUT 3000)
endfunction()
# symbolon_long_test(part name command...): the test long.<name>, for this part of scripts/long-tests.
function(symbolon_long_test part name)
  symbolon_test(long.${name} ${ARGN} CONFIGURATIONS long)
  set_tests_properties(long.${name} PROPERTIES LABELS long.${part} TIMEOUT 3600
    ENVIRONMENT "SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SYMBOLON_LONG_TESTS=1")
endfunction()
# symbolon_long_script(part name line): a long test that runs a shell line in the checkout. It builds, so it runs alone.
function(symbolon_long_script part name line)
  symbolon_test(long.${name} sh -c "${line}" CONFIGURATIONS long)
  set_tests_properties(long.${name} PROPERTIES LABELS long.${part} TIMEOUT 10000 WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} RUN_SERIAL ON)
endfunction()
# symbolon_unit_tests(name): runs <name>_test as unit.<name>. One process for each case would cost more than most cases.
function(symbolon_unit_tests name)
  symbolon_test(unit.${name} ${name}_test)
  set_tests_properties(unit.${name} PROPERTIES LABELS unit TIMEOUT 3000)
  symbolon_long_test(seeds unit.${name} ${name}_test)
endfunction()

# symbolon_exhaustive_cases(name patterns...): moves these cases of unit.<name> into the exhaustive test unit.<name>.matrices.
function(symbolon_exhaustive_cases name)
  list(JOIN ARGN : filter)
  set_property(TEST unit.${name} APPEND PROPERTY ENVIRONMENT GTEST_FILTER=-${filter})
  symbolon_test(unit.${name}.matrices ${name}_test --gtest_filter=${filter})
  set_tests_properties(unit.${name}.matrices PROPERTIES LABELS "unit;exhaustive" TIMEOUT 3000 COST 50)
endfunction()

# Simulators and the node's tests use the node's allocator, which is quicker. Sanitizers have their own.
add_library(symbolon_allocator INTERFACE)
if(NOT SYMBOLON_SANITIZE)
  target_link_libraries(symbolon_allocator INTERFACE PkgConfig::jemalloc)
endif()

# Optimising the tests' own code takes longer than it saves, unless it simulates.
symbolon_precompiled(symbolon_test_headers support/precompiled.h)
# Without a unity build, an edit of one of these headers should not rebuild every test.
if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  target_precompile_headers(symbolon_test_headers PRIVATE
    <api/peer.h> <consensus/raft.h> <ledger/proofs/evidence.h> <ledger/proofs/receipt.h> <ledger/state/state.h>)
  if(NOT SYMBOLON_NODE_ONLY)
    target_precompile_headers(symbolon_test_headers PRIVATE
      <client/verify/paper_checker.h> <office/model/given_record.h> <office/model/table_outcome.h>)
  endif()
endif()
target_link_libraries(symbolon_test_headers PRIVATE GTest::gmock)
target_compile_options(symbolon_test_headers PRIVATE -O0)
function(symbolon_unoptimised target)
  target_compile_options(${target} PRIVATE -O0)
  target_precompile_headers(${target} REUSE_FROM symbolon_test_headers)
  target_link_libraries(${target} PRIVATE symbolon_flags GTest::gmock)
endfunction()

# symbolon_tests(name [SIMULATES regex] [DEPENDS targets...]): one executable of every *.cc in the
# current folder. The files that match the regex are optimised.
function(symbolon_tests name)
  cmake_parse_arguments(T "" "SIMULATES" "DEPENDS" ${ARGN})
  file(GLOB sources CONFIGURE_DEPENDS *.cc)
  add_executable(${name}_test)
  if(T_SIMULATES)
    # The optimised files come first for the linker, so that it keeps their copies of inline functions.
    set(rest ${sources})
    list(FILTER sources INCLUDE REGEX "${T_SIMULATES}")
    list(REMOVE_ITEM rest ${sources})
    add_library(${name}_test_rest OBJECT ${rest})
    target_link_libraries(${name}_test_rest PRIVATE ${T_DEPENDS})
    list(PREPEND T_DEPENDS ${name}_test_rest)
    symbolon_unoptimised(${name}_test_rest)
    target_precompile_headers(${name}_test REUSE_FROM symbolon_headers)
  else()
    symbolon_unoptimised(${name}_test)
  endif()
  target_sources(${name}_test PRIVATE ${sources})
  target_link_libraries(${name}_test PRIVATE ${T_DEPENDS} GTest::gmock GTest::gtest_main)
  symbolon_unit_tests(${name})
endfunction()

foreach(folder support base consensus scenarios exploration conformance/etcd ledger lookup storage api http node simulation)
  add_subdirectory(${folder})
endforeach()

set(SYMBOLON_MUTANTS "" CACHE STRING "Programs with one planted bug each, by the bugs' ids (empty: none)")
if(SYMBOLON_MUTANTS)
  add_subdirectory(mutants)
endif()

if(SYMBOLON_NODE_ONLY)
  return()
endif()

foreach(folder identity client office app app/typescript cli desk service verifier system limits interfaces package building compatibility
    conformance/exports bench lint)
  add_subdirectory(${folder})
endforeach()
if(CMAKE_BUILD_TYPE STREQUAL Release AND NOT SYMBOLON_SANITIZE)
  add_subdirectory(sanitized)
endif()
get_property(unknown GLOBAL PROPERTY SYMBOLON_UNKNOWN_QUICK_TESTS)
if(unknown AND NOT SYMBOLON_SANITIZE)
  message(FATAL_ERROR "tests/quick_suite.cmake names tests that do not exist: ${unknown}")
endif()

symbolon_long_script(slow slow "scripts/build release sanitized generated_headers && \
  ctest --preset release --build-config checks --tests-from-file '${CMAKE_CURRENT_SOURCE_DIR}/slow_tests.txt' --parallel $(($(nproc) + 2))")

set(architecture ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/architecture)
foreach(name rooms layers vault ownership data_protection hazards manual)
  symbolon_test(architecture.${name} ${architecture}/${name}_test.py)
endforeach()
symbolon_test(architecture.writes ${architecture}/writes_test.py g++)
symbolon_check(architecture.locks ${architecture}/locks_test.py ${CMAKE_BINARY_DIR})
symbolon_check(architecture.format ${architecture}/format_test.py)
set_property(TEST architecture.format PROPERTY SKIP_RETURN_CODE 77)
symbolon_check(architecture.planted ${architecture}/planted_test.py)
symbolon_test(mutants.fit_the_code ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/mutants/plant.py --check)
# scripts/mutants builds with Ninja, and this test reads Ninja's graph.
if(CMAKE_GENERATOR STREQUAL Ninja)
  symbolon_test(mutants.leave_no_trace ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/mutants/no_trace.py
    ${CMAKE_BINARY_DIR}/build.ninja bin/symbolond bin/symbolon)
endif()
symbolon_test(alerts.rules ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/alerts/rules_test.py)
symbolon_exhaustive(alerts.rules)

# The second opinion: a model of Raft that shares no code with the core replays its traces.
symbolon_test(model.rules ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/model/model_test.py)
symbolon_test(model.lock_rules ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/model/lock_model_test.py)
symbolon_test(model.replay_traces ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/model/replay_traces_test.py)
set_tests_properties(model.rules model.lock_rules model.replay_traces PROPERTIES LABELS unit COST 20 TIMEOUT 300
  ENVIRONMENT "SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

symbolon_test(model.agreement ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/agreement/check.py
  four HEADS_ARE_LOCKS)
set_tests_properties(model.agreement PROPERTIES LABELS unit COST 20 TIMEOUT 300)
symbolon_exhaustive(model.agreement model.replay_traces)
symbolon_long_test(seeds model.agreement ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/agreement/check.py)
symbolon_long_test(seeds model.replay_traces env SYMBOLON_SIM_SEEDS=4
  ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/model/replay_traces_test.py)
