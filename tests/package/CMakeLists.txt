# A library with sanitizers cannot be linked as a partner would.
if(NOT SYMBOLON_SANITIZE)
  add_test(NAME package.library COMMAND ${CMAKE_SOURCE_DIR}/tests/system/own_ports
    ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/library_test.py)
  set_tests_properties(package.library PROPERTIES LABELS system COST 30 TIMEOUT 600
    ENVIRONMENT "SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/system")
endif()
