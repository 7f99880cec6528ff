add_library(kill_at_commit MODULE kill_at_commit.c)

file(GLOB releases RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/releases CONFIGURE_DEPENDS releases/*)
# Only scripts/test --all opens the data of these releases.
set(older_releases d1e6dca d161357 4322e32 7c40383)

# symbolon_compatibility_test(name script releases): without releases, the script takes all.
function(symbolon_compatibility_test name script releases)
  symbolon_test(compatibility.${name}
    ${PROJECT_SOURCE_DIR}/tests/system/own_ports ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${script}_test.py)
  set_tests_properties(compatibility.${name} PROPERTIES LABELS system COST 100 TIMEOUT 1800)
  set_property(TEST compatibility.${name} PROPERTY ENVIRONMENT SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
    SYMBOLON_KILL_LIBRARY=$<TARGET_FILE:kill_at_commit> SYMBOLON_RELEASES=${releases})
endfunction()

# One tour serves all releases. It opens nothing that a release has stored, so it may hash passphrases cheaply.
symbolon_compatibility_test(interface interface "")
symbolon_shortcuts(compatibility.interface)
symbolon_exhaustive(compatibility.interface)
symbolon_compatibility_test(before_vaults before_vaults "")
symbolon_compatibility_test(differences differences "")

foreach(release IN LISTS releases)
  foreach(script stored_data killed_upgrade)
    symbolon_compatibility_test(${script}.${release} ${script} ${release})
    # Both need the addresses of the release's nodes.
    set_property(TEST compatibility.${script}.${release} PROPERTY RESOURCE_LOCK ${release})
    if(release IN_LIST older_releases)
      symbolon_exhaustive(compatibility.${script}.${release})
    endif()
  endforeach()

  if(NOT release MATCHES "d1e6dca|d161357")
    symbolon_compatibility_test(jobs.${release} jobs ${release})
    if(release STREQUAL 4322e32)
      symbolon_exhaustive(compatibility.jobs.${release})
    endif()
  endif()

  # It builds the release.
  symbolon_long_test(versions mixed_versions.${release} ${PROJECT_SOURCE_DIR}/scripts/mixed-versions ${release})
  set_tests_properties(long.mixed_versions.${release} PROPERTIES RUN_SERIAL ON SKIP_RETURN_CODE 77)
  if(NOT release MATCHES "d1e6dca|d161357|4322e32")
    symbolon_long_test(versions differential.${release} ${PROJECT_SOURCE_DIR}/scripts/differential ${release} --seeds 100)
    set_tests_properties(long.differential.${release} PROPERTIES RUN_SERIAL ON TIMEOUT 7200)
  endif()
endforeach()
