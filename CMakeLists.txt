cmake_minimum_required(VERSION 3.25)
project(symbolon VERSION 0.3.0 LANGUAGES CXX C)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

option(SYMBOLON_TESTS "Build the tests" ON)
option(SYMBOLON_WERROR "Treat compiler warnings as errors, as CI does" OFF)
set(SYMBOLON_SANITIZE "" CACHE STRING "Value of -fsanitize= for everything (empty: none)")

include(scripts/cmake/Dependencies.cmake)
include(scripts/cmake/Compile.cmake)
include(scripts/cmake/Version.cmake)

# The rooms, bottom first. A room may include only rooms above it in this list
# (tests/architecture/rooms_test.py holds the exact arrows).
add_subdirectory(core/base)
add_subdirectory(core/files)
add_subdirectory(proto)
add_subdirectory(consensus)
add_subdirectory(core/ledger)
add_subdirectory(core/identity)
add_subdirectory(core/lookup)
add_subdirectory(storage)
add_subdirectory(api)
add_subdirectory(core/http)
add_subdirectory(node)
add_subdirectory(agency/client)
add_subdirectory(agency/sdk)
add_subdirectory(agency/office)
add_subdirectory(agency/desk)
add_subdirectory(agency/serve)
add_subdirectory(agency/cli)

install(TARGETS symbolon symbolond)

if(SYMBOLON_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
