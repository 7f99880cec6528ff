# A library with sanitizers cannot be linked as a partner would.
if(NOT SYMBOLON_SANITIZE)
  symbolon_process_test(package.library ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/system
    COMMAND ${CMAKE_SOURCE_DIR}/tests/system/own_ports ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/library_test.py)
endif()
symbolon_test(package.setup ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/setup_test.py)
symbolon_test(package.progress ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/progress_test.py)

symbolon_long_script(packages hardening "scripts/package && python3 tests/building/hardening_test.py build/packages")
symbolon_long_script(packages packages "scripts/package && tests/package/try_packages")
symbolon_long_script(packages boot "scripts/package && tests/package/boot_packages build/packages")
symbolon_long_script(packages contents "scripts/package && python3 tests/package/contents_test.py build/packages")
symbolon_long_script(packages reproducible tests/package/build_twice)
symbolon_long_script(packages container tests/package/compile_in_container)
