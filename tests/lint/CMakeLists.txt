set(lint ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/lint.py --build ${CMAKE_BINARY_DIR})
add_test(NAME lint.others COMMAND ${lint} --except clang-tidy)
add_test(NAME lint.gate COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/gate_test.py)
set_tests_properties(lint.others lint.gate PROPERTIES LABELS lint TIMEOUT 1800)
