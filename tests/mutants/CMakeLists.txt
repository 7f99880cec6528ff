# -DSYMBOLON_MUTANTS="M-01;M-14": for each bug of bugs/ and each program that looks for bugs, <program>-<bug> is
# that program with the bug planted. Changed copies of the files concerned are compiled and linked as
# objects, so that the libraries' members which they replace are not taken. Nothing else is built again,
# and the product's own targets stay as they are. <program>-product has none: it must pass.

set(programs scenario_test symbolon-explore consensus_test symbolon-sim storage_test node_test)

# A changed copy can replace only a member that was compiled alone.
set_target_properties(symbolon_consensus symbolon_storage symbolon_node PROPERTIES UNITY_BUILD OFF)

function(add_programs name objects)
  foreach(program IN LISTS programs)
    get_target_property(libraries ${program} LINK_LIBRARIES)
    add_executable(${program}-${name} EXCLUDE_FROM_ALL $<TARGET_OBJECTS:${program}> ${objects})
    target_link_libraries(${program}-${name} PRIVATE ${libraries})
    target_link_options(${program}-${name} PRIVATE -Wl,--strip-debug)
  endforeach()
endfunction()

add_programs(product "")
foreach(bug IN LISTS SYMBOLON_MUTANTS)
  set(copies ${CMAKE_CURRENT_BINARY_DIR}/${bug})
  execute_process(COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/plant.py ${bug} --into ${copies}
    OUTPUT_VARIABLE files COMMAND_ERROR_IS_FATAL ANY)
  list(TRANSFORM files PREPEND ${copies}/)
  add_library(bug-${bug} OBJECT EXCLUDE_FROM_ALL ${files})
  target_link_libraries(bug-${bug} PRIVATE symbolon_node)
  set_target_properties(bug-${bug} PROPERTIES UNITY_BUILD OFF)
  target_compile_options(bug-${bug} PRIVATE -w)  # a bug may leave a variable unused
  add_programs(${bug} $<TARGET_OBJECTS:bug-${bug}>)
endforeach()
