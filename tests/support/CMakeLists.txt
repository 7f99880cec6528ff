# What tests of several rooms need to look into consensus: traces of its inputs, and its state as bytes.
file(GLOB sources CONFIGURE_DEPENDS *.cc)
add_library(symbolon_test_support STATIC ${sources})
target_link_libraries(symbolon_test_support PUBLIC symbolon_consensus)
symbolon_cold(symbolon_test_support)
