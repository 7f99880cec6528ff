# One table of papers through every verifier, and one of acts through every source.
add_executable(library-front library_front.cc)
target_link_libraries(library-front PRIVATE symbolon_sdk)
foreach(name papers acts)
  symbolon_test(fronts.${name} ${CMAKE_SOURCE_DIR}/tests/verifier/run ../system/own_ports ${Python3_EXECUTABLE} ../fronts/${name}_test.py)
  set_tests_properties(fronts.${name} PROPERTIES LABELS system COST 30 TIMEOUT 900
    ENVIRONMENT "SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SYMBOLON_TLS_TAP_LIBRARY=$<TARGET_FILE:tls_tap>;PYTHONPATH=../system:../service")
endforeach()
symbolon_exhaustive(fronts.papers fronts.acts)
