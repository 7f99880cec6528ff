# A library with sanitizers cannot be linked as a partner would.
if(NOT SYMBOLON_SANITIZE)
  symbolon_test(package.library ${CMAKE_SOURCE_DIR}/tests/system/own_ports
    ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/library_test.py)
  set_tests_properties(package.library PROPERTIES LABELS system COST 30 TIMEOUT 600
    ENVIRONMENT "SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/system")
endif()
symbolon_test(package.setup ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/setup_test.py)

symbolon_long_test(packages packages sh -c "scripts/package && tests/package/try_packages")
symbolon_long_test(packages boot sh -c "scripts/package && tests/package/boot_packages build/packages")
symbolon_long_test(packages gcc sh -c "scripts/build gcc symbolon symbolond symbolon_sdk && build/gcc/bin/symbolon demo")
# They build, so nothing may run the programs meanwhile.
set_tests_properties(long.packages long.boot long.gcc PROPERTIES WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} RUN_SERIAL ON)
