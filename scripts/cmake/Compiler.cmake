# The presets and the packages prefer clang, which compiles unoptimised code in half the time of g++.
if(SYMBOLON_PREFER_CLANG AND NOT DEFINED ENV{CXX} AND NOT DEFINED CMAKE_CXX_COMPILER AND NOT CMAKE_TOOLCHAIN_FILE)
  find_program(clang NAMES clang++-22 clang++-21 clang++-20 clang++-19 clang++-18 NO_CACHE)
  if(clang)
    set(CMAKE_CXX_COMPILER ${clang} CACHE FILEPATH "The C++ compiler")
    # CMake would take the cc of clang's folder, which may be too old for C23.
    if(NOT DEFINED ENV{CC})
      string(REPLACE clang++ clang clang_for_c ${clang})
      set(CMAKE_C_COMPILER ${clang_for_c} CACHE FILEPATH "The C compiler")
    endif()
  endif()
endif()
