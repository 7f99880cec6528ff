# The history client, and the unit tests of what judges its histories. The tests with real processes are
# ../nemesis_test.py.
file(GLOB sources CONFIGURE_DEPENDS client/*.cc)
add_executable(symbolon-history-client ${sources})
target_link_libraries(symbolon-history-client PRIVATE symbolon_cli)
symbolon_unoptimised(symbolon-history-client)

file(GLOB scripts CONFIGURE_DEPENDS *_test.py)
foreach(script ${scripts})
  get_filename_component(name ${script} NAME_WE)
  symbolon_test(nemesis.${name} ${Python3_EXECUTABLE} ${script})
  set_tests_properties(nemesis.${name} PROPERTIES LABELS unit TIMEOUT 120)
endforeach()

symbolon_long_test(attacks verdicts ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/verdicts.py --minutes 30)

# A wall clock that can be made to jump, for LD_PRELOAD.
add_library(wall_clock MODULE wall_clock.c)
target_link_libraries(wall_clock PRIVATE ${CMAKE_DL_LIBS})
set_target_properties(wall_clock PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
