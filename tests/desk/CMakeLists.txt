# The pages in a real browser.
file(GLOB desk_tests CONFIGURE_DEPENDS *_test.mjs)
foreach(test ${desk_tests})
  get_filename_component(name ${test} NAME_WE)
  symbolon_test(desk.${name} ${CMAKE_CURRENT_SOURCE_DIR}/run ${test})
  set_tests_properties(desk.${name} PROPERTIES LABELS system COST 30 TIMEOUT 900
    ENVIRONMENT "SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
  symbolon_long_test(browser desk.${name} ${CMAKE_CURRENT_SOURCE_DIR}/run ${test})
endforeach()
set_tests_properties(desk.layout_test desk.site_test PROPERTIES COST 100)
symbolon_exhaustive(desk.layout_test desk.layout_faults_test desk.scanner_test)
symbolon_long_test(browser desk.credo ${CMAKE_CURRENT_SOURCE_DIR}/credo/run)
set_tests_properties(long.desk.credo PROPERTIES SKIP_RETURN_CODE 77)
