add_library(kill_at_commit MODULE kill_at_commit.c)

# Each line of releases.txt has a version and its commit, the oldest first.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS releases.txt)
file(STRINGS releases.txt lines)
list(TRANSFORM lines REPLACE ".* " "" OUTPUT_VARIABLE releases)
list(GET releases -1 newest)

# symbolon_compatibility_test(name script releases): without releases, the script takes all.
function(symbolon_compatibility_test name script releases)
  symbolon_test(compatibility.${name}
    ${PROJECT_SOURCE_DIR}/tests/system/own_ports ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${script}_test.py)
  set_tests_properties(compatibility.${name} PROPERTIES LABELS system COST 100 TIMEOUT 1800)
  set_property(TEST compatibility.${name} PROPERTY ENVIRONMENT SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
    SYMBOLON_KILL_LIBRARY=$<TARGET_FILE:kill_at_commit> SYMBOLON_RELEASES=${releases})
endfunction()

# The tour opens nothing that a release has stored, so it may hash passphrases cheaply.
symbolon_compatibility_test(interface interface "")
symbolon_shortcuts(compatibility.interface)
symbolon_exhaustive(compatibility.interface)
symbolon_compatibility_test(promises promises "")
symbolon_compatibility_test(before_vaults before_vaults "")
symbolon_compatibility_test(differential differential "")
symbolon_compatibility_test(stored_sources stored_sources "")
symbolon_exhaustive(compatibility.stored_sources)
set_property(TEST compatibility.stored_sources PROPERTY RESOURCE_LOCK ${releases})

foreach(release IN LISTS releases)
  foreach(script stored_data killed_upgrade)
    symbolon_compatibility_test(${script}.${release} ${script} ${release})
    # Both need the addresses of the release's nodes.
    set_property(TEST compatibility.${script}.${release} PROPERTY RESOURCE_LOCK ${release})
  endforeach()
  symbolon_exhaustive(compatibility.killed_upgrade.${release})
  if(NOT release STREQUAL newest)
    symbolon_exhaustive(compatibility.stored_data.${release})
  endif()
endforeach()

# It builds the release.
symbolon_long_test(versions mixed_versions ${PROJECT_SOURCE_DIR}/scripts/mixed-versions)
set_tests_properties(long.mixed_versions PROPERTIES RUN_SERIAL ON)
