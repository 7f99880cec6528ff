# The pages in a real browser.
file(GLOB desk_tests CONFIGURE_DEPENDS *_test.mjs)
foreach(test ${desk_tests})
  get_filename_component(name ${test} NAME_WE)
  symbolon_process_test(desk.${name} FILE ${test} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${test})
  symbolon_long_test(browser desk.${name} ${CMAKE_CURRENT_SOURCE_DIR}/run ${test})
endforeach()
set_tests_properties(desk.layout_test desk.site_test PROPERTIES COST 100)
symbolon_long_test(browser desk.credo ${CMAKE_CURRENT_SOURCE_DIR}/credo/run)
