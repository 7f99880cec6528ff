# One table of papers through every verifier, and one of acts through every source.
add_executable(library-front library_front.cc)
target_link_libraries(library-front PRIVATE symbolon_sdk)
symbolon_exhaustive_targets(library-front)
foreach(name papers acts)
  symbolon_process_test(interfaces.${name} ENVIRONMENT SYMBOLON_TLS_TAP_LIBRARY=$<TARGET_FILE:tls_tap> PYTHONPATH=../system:../service
    COMMAND ${CMAKE_SOURCE_DIR}/tests/verifier/run ../system/own_ports ${Python3_EXECUTABLE} ../interfaces/${name}_test.py)
endforeach()
# Marked values through every front. The two scripts install the wallet and the gRPC client.
symbolon_long_test(system leaks ${CMAKE_SOURCE_DIR}/tests/desk/run --command ../service/run ${Python3_EXECUTABLE} ../interfaces/leaks_test.py)
set_property(TEST long.leaks APPEND PROPERTY ENVIRONMENT SYMBOLON_TLS_TAP_LIBRARY=$<TARGET_FILE:tls_tap> PYTHONPATH=../system:../service)
