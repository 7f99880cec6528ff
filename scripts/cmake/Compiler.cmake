# The presets and the packages prefer clang, which compiles unoptimised code in half the time of g++.
if(SYMBOLON_PREFER_CLANG AND NOT DEFINED ENV{CXX} AND NOT DEFINED CMAKE_CXX_COMPILER AND NOT CMAKE_TOOLCHAIN_FILE)
  find_program(clang NAMES clang++-22 clang++-21 clang++-20 clang++-19 clang++-18 NO_CACHE)
  if(clang)
    set(CMAKE_CXX_COMPILER ${clang} CACHE FILEPATH "The C++ compiler")
    # CMake would take the C compiler from clang's folder, and not the default one.
    if(NOT DEFINED ENV{CC})
      find_program(CMAKE_C_COMPILER cc)
    endif()
  endif()
endif()
