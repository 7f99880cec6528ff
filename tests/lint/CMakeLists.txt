set(lint ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/lint.py --build ${CMAKE_BINARY_DIR})
add_test(NAME lint.clang-tidy COMMAND nice -n 19 ${lint} clang-tidy)
add_test(NAME lint.others COMMAND ${lint} --except clang-tidy)
add_test(NAME lint.gate COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/gate_test.py)
set_tests_properties(lint.clang-tidy lint.others lint.gate PROPERTIES LABELS lint COST 60 TIMEOUT 1800)
# It begins first, and runs while the others wait for their nodes.
set_tests_properties(lint.clang-tidy PROPERTIES COST 1000 TIMEOUT 3000)
