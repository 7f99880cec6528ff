symbolon_tests(client DEPENDS symbolon_client)
file(GLOB document_tests CONFIGURE_DEPENDS documents/*.cc)
target_sources(client_test PRIVATE ${document_tests} ${CMAKE_SOURCE_DIR}/tests/identity/issued.cc)
target_compile_definitions(client_test PRIVATE SYMBOLON_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
