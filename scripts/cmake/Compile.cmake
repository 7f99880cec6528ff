# One place for compiler and linker flags, and the two functions with which a room declares itself.

find_program(CCACHE ccache)
if(CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE})
endif()
find_program(MOLD mold)
if(MOLD)
  add_link_options(-fuse-ld=mold)
endif()

# Much of a compiler's time goes into the same headers and templates.
set(CMAKE_UNITY_BUILD_BATCH_SIZE 24)

# g++ spends a sixth of its time collecting garbage. Where memory allows, it begins later. The unit is KiB.
cmake_host_system_information(RESULT memory_mib QUERY TOTAL_PHYSICAL_MEMORY)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND memory_mib GREATER 15000)
  add_compile_options(--param=ggc-min-heapsize=2000000)
endif()

add_library(symbolon_flags INTERFACE)
target_include_directories(symbolon_flags INTERFACE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/core ${CMAKE_SOURCE_DIR}/agency)
target_compile_options(symbolon_flags INTERFACE
  -Wall -Wextra -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wimplicit-fallthrough -Werror
  # In a unity build g++ takes .cc files for headers.
  -Wno-subobject-linkage
  # g++ 12 at -O2 is wrong about these in correct code of StatusOr, std::optional and std::string.
  -Wno-maybe-uninitialized -Wno-array-bounds -Wno-stringop-overflow -Wno-stringop-overread -Wno-restrict)
if(SYMBOLON_SANITIZE)
  add_compile_options(-fsanitize=${SYMBOLON_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${SYMBOLON_SANITIZE})
endif()

# Boost.Asio has fences, which the thread sanitizer ignores and g++ warns of.
function(symbolon_uses_asio target)
  if(SYMBOLON_SANITIZE STREQUAL thread)
    target_compile_options(${target} PRIVATE -Wno-tsan)
  endif()
endfunction()

# symbolon_room(name [DEPENDS targets...]): a static library of every .cc below the current folder
# (main.cc excepted).
function(symbolon_room name)
  cmake_parse_arguments(ROOM "" "" "DEPENDS" ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cc)
  list(FILTER sources EXCLUDE REGEX "/main\\.cc$")
  add_library(symbolon_${name} STATIC ${sources})
  target_link_libraries(symbolon_${name} PUBLIC symbolon_flags ${ROOM_DEPENDS})
endfunction()
