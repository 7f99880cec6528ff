set(lint ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/lint.py --build ${CMAKE_BINARY_DIR})
symbolon_check(lint.clang-tidy ${lint} clang-tidy)
symbolon_check(lint.others ${lint} --except clang-tidy)
symbolon_check(lint.gate ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/gate_test.py)
