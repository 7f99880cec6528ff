# What tests of several rooms need to look into consensus: traces of its inputs, and its state as bytes.
file(GLOB sources CONFIGURE_DEPENDS *.cc)
add_library(symbolon_test_support STATIC ${sources})
target_link_libraries(symbolon_test_support PUBLIC symbolon_consensus)
symbolon_hot(symbolon_test_support)

add_library(cheap_passphrases MODULE cheap_passphrases.c)
target_link_libraries(cheap_passphrases PRIVATE ${CMAKE_DL_LIBS})
set_target_properties(cheap_passphrases PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
