# What tests of several rooms need to look into consensus: traces of its inputs, and its state as bytes.
file(GLOB sources CONFIGURE_DEPENDS *.cc)
add_library(symbolon_test_support STATIC ${sources})
target_link_libraries(symbolon_test_support PUBLIC symbolon_consensus)
symbolon_hot(symbolon_test_support)

foreach(library cheap_passphrases fork_server)
  add_library(${library} MODULE ${library}.c)
  target_link_libraries(${library} PRIVATE ${CMAKE_DL_LIBS})
  set_target_properties(${library} PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
endforeach()
target_link_libraries(fork_server PRIVATE OpenSSL::SSL)
