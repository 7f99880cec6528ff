# The two promises of docs/compatibility.md, for every folder of releases/.
foreach(name interface stored_data)
  add_test(NAME compatibility.${name}
    COMMAND ${PROJECT_SOURCE_DIR}/tests/system/own_ports ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(compatibility.${name} PROPERTIES
    ENVIRONMENT "SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}" LABELS system COST 100 TIMEOUT 900)
endforeach()
