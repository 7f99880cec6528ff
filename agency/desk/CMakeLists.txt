# The pages are part of the program, so that an office installs and updates one thing.
find_program(NPM npm REQUIRED)
execute_process(COMMAND node --print process.versions.node OUTPUT_VARIABLE node_version OUTPUT_STRIP_TRAILING_WHITESPACE)
if(NOT node_version VERSION_GREATER_EQUAL 26)
  message(FATAL_ERROR "The desk is built with Node.js 26 or later, and `node` is version '${node_version}'.")
endif()
set(web ${CMAKE_CURRENT_SOURCE_DIR}/web)
set(pages ${CMAKE_CURRENT_BINARY_DIR}/pages)
file(GLOB_RECURSE page_sources CONFIGURE_DEPENDS ${web}/src/* ${CMAKE_SOURCE_DIR}/agency/verifier/src/*)
add_custom_command(
  OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/pages.cc
  COMMAND ${web}/build build.mjs ${pages} ${CMAKE_CURRENT_BINARY_DIR}/pages.cc
  DEPENDS ${page_sources} ${web}/build ${web}/build.mjs ${web}/package-lock.json ${web}/tsconfig.json
          ${CMAKE_SOURCE_DIR}/samples/catalogue.json ${CMAKE_SOURCE_DIR}/agency/verifier/package-lock.json
  VERBATIM)
symbolon_room(desk DEPENDS symbolon_app)
target_sources(symbolon_desk PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/pages.cc)
symbolon_generates(symbolon_desk ${CMAKE_CURRENT_BINARY_DIR}/pages.cc)
