symbolon_tests(office DEPENDS symbolon_office PkgConfig::rsvg)
file(GLOB import_tests CONFIGURE_DEPENDS import/*.cc)
target_sources(office_test PRIVATE ${import_tests} ${CMAKE_SOURCE_DIR}/tests/identity/issued.cc ${CMAKE_SOURCE_DIR}/tests/bench/proof_size.cc)
target_compile_definitions(office_test PRIVATE SYMBOLON_SOURCE_DIR="${CMAKE_SOURCE_DIR}")

# Other programs read our documents, and we refuse theirs if need be.
add_executable(document_samples samples/document_samples.cc)
target_link_libraries(document_samples PRIVATE symbolon_office)
symbolon_unoptimised(document_samples)
find_program(NODE node REQUIRED)
add_test(NAME office.documents_test COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/npm/documents_test.mjs
  ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(office.documents_test PROPERTIES LABELS system COST 20 TIMEOUT 300)
