# What tests of several rooms need to look into consensus: traces of its inputs, and its state as bytes.
file(GLOB sources CONFIGURE_DEPENDS *.cc)
add_library(symbolon_test_support STATIC ${sources})
target_link_libraries(symbolon_test_support PUBLIC symbolon_consensus)
symbolon_hot(symbolon_test_support)

add_library(shortcuts MODULE cheap_passphrases.c no_syncs.c)
add_library(fork_server MODULE fork_server.c)
foreach(library shortcuts fork_server)
  target_link_libraries(${library} PRIVATE ${CMAKE_DL_LIBS})
  set_target_properties(${library} PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
endforeach()
target_link_libraries(fork_server PRIVATE OpenSSL::SSL)
