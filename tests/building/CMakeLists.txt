# Tests of the build itself.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
if(NOT SYMBOLON_SANITIZE)
  symbolon_test(building.hardening ${Python3_EXECUTABLE} ${here}/hardening_test.py ${CMAKE_BINARY_DIR})
  symbolon_exhaustive(building.hardening)
endif()

# A file takes about five processor seconds.
set(newest_alone ${Python3_EXECUTABLE} ${here}/compile_alone.py ${CMAKE_BINARY_DIR} --newest 12)
symbolon_check(building.newest_alone ${newest_alone})
# Plain CMake takes g++, and the packages take the distribution's own C++ library.
symbolon_check(building.newest_with_gcc ${newest_alone} --compiler g++)
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  symbolon_check(building.newest_for_packages ${newest_alone} --compiler "${CMAKE_CXX_COMPILER} --no-default-config")
endif()

symbolon_long_script(building all_alone "scripts/build release generated_headers && tests/building/compile_alone.py build/release")
symbolon_long_script(building plain_cmake "CXX=g++ tests/building/in_fresh_clone docs/reference/building.md 'Plain CMake'")
symbolon_long_script(building contributing "tests/building/in_fresh_clone CONTRIBUTING.md 'Edit and test'")
# Only a fresh build shows whether the target `suite` has all that the quick suite needs.
symbolon_long_script(building quick_suite "tests/building/in_fresh_clone scripts/test")
symbolon_long_script(building presets "scripts/build dev && scripts/build gcc")
symbolon_long_script(building node_alone tests/building/node_on_minimal_debian)
symbolon_long_script(libraries current_libraries scripts/current-libraries)
if(CMAKE_HOST_SYSTEM_PROCESSOR STREQUAL x86_64)
  symbolon_long_script(building arm64 tests/building/on_arm64)
endif()
