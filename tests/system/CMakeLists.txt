# Real processes. Each file is one test; each has ports of its own, so several can run at a time.
add_library(tls_tap MODULE tls_tap.c)
target_link_libraries(tls_tap PRIVATE ${CMAKE_DL_LIBS})
add_library(lenient_libsodium MODULE lenient_libsodium.c)
target_link_libraries(lenient_libsodium PRIVATE ${CMAKE_DL_LIBS})
add_library(small_token MODULE small_token.c)
target_include_directories(small_token SYSTEM PRIVATE ${p11kit_INCLUDE_DIRS})
target_link_libraries(small_token PRIVATE ${CMAKE_DL_LIBS})
add_library(io_faults MODULE io_faults.c)
target_link_libraries(io_faults PRIVATE ${CMAKE_DL_LIBS})
set_target_properties(lenient_libsodium small_token io_faults PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)

# The next version: the same programs, but for the rules that they know. Its file is linked as an object, so the
# libraries' own is not taken.
set(next_version ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/next-version)
foreach(program symbolon symbolond)
  get_target_property(libraries ${program} LINK_LIBRARIES)
  add_executable(next-${program} $<TARGET_OBJECTS:${program}> next_rules.cc)
  target_link_libraries(next-${program} PRIVATE ${libraries})
  set_target_properties(next-${program} PROPERTIES OUTPUT_NAME ${program} RUNTIME_OUTPUT_DIRECTORY ${next_version})
endforeach()

add_executable(symbolon-client-probe client_probe.cc)
target_link_libraries(symbolon-client-probe PRIVATE symbolon_api)
symbolon_unoptimised(symbolon-client-probe)

add_subdirectory(nemesis)
add_subdirectory(attacker)
symbolon_exhaustive_targets(next-symbolon next-symbolond symbolon-attacker symbolon-history-client)

set(environment SYMBOLON_TLS_TAP_LIBRARY=$<TARGET_FILE:tls_tap>)
set(python ${CMAKE_CURRENT_SOURCE_DIR}/own_ports ${Python3_EXECUTABLE})
file(GLOB scripts CONFIGURE_DEPENDS *_test.py)
set(only_long growth_test machines_test nemesis_test patroni_test pilot_test processors_test prometheus_test twenty_states_test
    workbook_test years_test)
foreach(script ${scripts})
  get_filename_component(name ${script} NAME_WE)
  if(NOT name IN_LIST only_long)
    symbolon_process_test(system.${name} FILE ${script} ENVIRONMENT ${environment} COMMAND ${python} ${script})
  endif()
  # A file with long cases or sizes runs whole in scripts/long-tests.
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${script})
  file(STRINGS ${script} long_cases REGEX "long_test|LONG")
  if(long_cases OR name IN_LIST only_long)
    set(part system)
    if(name MATCHES "attack|nemesis")
      set(part attacks)
    endif()
    symbolon_long_test(${part} ${name} ${python} ${script})
    set_property(TEST long.${name} APPEND PROPERTY ENVIRONMENT ${environment})
  endif()
endforeach()
# These limit times, so they run alone.
set_property(TEST long.attack_test long.nemesis_test long.patroni_test PROPERTY RUN_SERIAL ON)
# Where namespaces cannot be had, ctest says so.
set_property(TEST long.machines_test long.nemesis_test PROPERTY SKIP_RETURN_CODE 77)
