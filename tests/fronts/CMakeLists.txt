# One table of papers through every verifier, and one of acts through every source.
add_executable(library-front library_front.cc)
target_link_libraries(library-front PRIVATE symbolon_sdk)
symbolon_exhaustive_targets(library-front)
foreach(name papers acts)
  symbolon_process_test(fronts.${name} ENVIRONMENT SYMBOLON_TLS_TAP_LIBRARY=$<TARGET_FILE:tls_tap> PYTHONPATH=../system:../service
    COMMAND ${CMAKE_SOURCE_DIR}/tests/verifier/run ../system/own_ports ${Python3_EXECUTABLE} ../fronts/${name}_test.py)
endforeach()
