# A library with sanitizers cannot be linked as a partner would.
if(NOT SYMBOLON_SANITIZE)
  symbolon_test(package.library ${CMAKE_SOURCE_DIR}/tests/system/own_ports
    ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/library_test.py)
  set_tests_properties(package.library PROPERTIES LABELS system COST 30 TIMEOUT 600
    ENVIRONMENT "SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/system")
endif()
symbolon_test(package.setup ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/setup_test.py)

symbolon_long_script(packages hardening "scripts/package && python3 tests/building/hardening_test.py build/packages")
symbolon_long_script(packages packages "scripts/package && tests/package/try_packages")
symbolon_long_script(packages boot "scripts/package && tests/package/boot_packages build/packages")
