# Chooses the compiler of a new build folder, unless CXX or CMAKE_CXX_COMPILER names one. Clang compiles unoptimised code in half
# the time of g++. Builds with sanitizers keep g++, which brings their libraries along.
if(NOT DEFINED ENV{CXX} AND NOT DEFINED CMAKE_CXX_COMPILER AND NOT CMAKE_TOOLCHAIN_FILE AND NOT SYMBOLON_SANITIZE)
  find_program(clang NAMES clang++-22 clang++-21 clang++-20 clang++-19 clang++-18 NO_CACHE)
  if(clang)
    set(CMAKE_CXX_COMPILER ${clang} CACHE FILEPATH "The C++ compiler")
  endif()
endif()
