# One place for compiler and linker flags, and the functions with which a module declares itself.

# Huge pages save the compiler some of its page faults.
set(CMAKE_CXX_COMPILER_LAUNCHER env GLIBC_TUNABLES=glibc.malloc.hugetlb=1)
find_program(CCACHE ccache)
if(CCACHE)
  # In its depend mode a miss costs no second run of the preprocessor. The rest lets it cache precompiled headers.
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros ${CCACHE})
endif()
find_program(MOLD mold)
if(MOLD)
  add_link_options(-fuse-ld=mold)
endif()

# One compiler runs on each core, as far as each finds 3 GiB. A container may have less memory than its machine.
cmake_host_system_information(RESULT memory_mib QUERY TOTAL_PHYSICAL_MEMORY)
if(EXISTS /sys/fs/cgroup/memory.max)
  file(STRINGS /sys/fs/cgroup/memory.max limit REGEX "^[0-9]+$")
  math(EXPR limit_mib "0${limit} / 1048576")
  if(limit AND limit_mib LESS memory_mib)
    set(memory_mib ${limit_mib})
  endif()
endif()
include(ProcessorCount)
ProcessorCount(cores)
math(EXPR compilers "${memory_mib} / 3072")
if(cores LESS compilers)
  set(compilers ${cores})
  # g++ spends a sixth of its time collecting garbage. With memory to spare, it begins later. The unit is KiB.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=2400000>)
endif()
if(compilers LESS 1)
  set(compilers 1)
endif()
set_property(GLOBAL PROPERTY JOB_POOLS compilers=${compilers})
set(CMAKE_JOB_POOL_COMPILE compilers)

# Much of a compiler's time goes into the same headers and templates. So in a unity build a target is one translation unit.
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)
# Programs and libraries get the same flags, so that they can share a precompiled header.
add_compile_options(-fPIC -pthread -pipe)

add_library(symbolon_flags INTERFACE)
target_include_directories(symbolon_flags INTERFACE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/core ${CMAKE_SOURCE_DIR}/agency)
target_compile_options(symbolon_flags INTERFACE
  -Wall -Wextra -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wimplicit-fallthrough $<$<BOOL:${SYMBOLON_WERROR}>:-Werror>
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

# symbolon_precompiled(name headers...): a precompiled header with what nearly every file includes, and these.
function(symbolon_precompiled name)
  file(CONFIGURE OUTPUT ${name}.cc CONTENT "")
  add_library(${name} OBJECT ${CMAKE_CURRENT_BINARY_DIR}/${name}.cc)
  target_link_libraries(${name} PRIVATE symbolon_flags absl::statusor fmt::fmt)
  target_precompile_headers(${name} PRIVATE <algorithm> <chrono> <deque> <filesystem> <functional> <map> <memory> <mutex>
    <optional> <set> <span> <thread> <variant> <vector> <absl/status/statusor.h> <fmt/format.h> ${ARGN})
endfunction()
symbolon_precompiled(symbolon_headers)

# symbolon_generates(target files...): a custom command makes these files for the target. As a target of their own, they need not
# wait until its libraries are built. Linters need only `generated_headers`.
add_custom_target(generated_headers)
function(symbolon_generates target)
  add_custom_target(${target}_generated DEPENDS ${ARGN})
  add_dependencies(${target} ${target}_generated)
  add_dependencies(generated_headers ${target}_generated)
endfunction()

# symbolon_cold(targets...): optimises them less, because nobody notices their speed. Not -O0: the linker keeps one copy of each
# inline function, for all callers.
set(SYMBOLON_COLD $<$<CONFIG:Release>:-O1>)
symbolon_precompiled(symbolon_cold_headers <absl/time/time.h> <nlohmann/json.hpp>)
target_compile_options(symbolon_cold_headers PRIVATE ${SYMBOLON_COLD})
function(symbolon_cold)
  foreach(target IN LISTS ARGN)
    target_compile_options(${target} PRIVATE ${SYMBOLON_COLD})
    target_precompile_headers(${target} REUSE_FROM symbolon_cold_headers)
  endforeach()
endfunction()

# symbolon_room(name [APART regex] [COLD regex] [DEPENDS targets...]): a static library of every .cc below the current folder
# (main.cc excepted). In a unity build the files that match APART are a second translation unit, and those that match COLD a
# third, which is optimised less. The files of a unit must not define the same name twice.
function(symbolon_room name)
  cmake_parse_arguments(ROOM "" "APART;COLD" "DEPENDS" ${ARGN})
  set(room symbolon_${name})
  file(GLOB_RECURSE sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cc)
  list(FILTER sources EXCLUDE REGEX "(^|/)main\\.cc$|/node_modules/")
  add_library(${room} STATIC)
  target_link_libraries(${room} PUBLIC symbolon_flags ${ROOM_DEPENDS})
  target_precompile_headers(${room} REUSE_FROM symbolon_headers)
  set_target_properties(${room} PROPERTIES UNITY_BUILD_MODE GROUP)
  if(ROOM_COLD)
    add_library(${room}_cold OBJECT)
    target_link_libraries(${room}_cold PRIVATE symbolon_flags ${ROOM_DEPENDS})
    target_include_directories(${room}_cold SYSTEM PRIVATE $<TARGET_PROPERTY:${room},INTERFACE_SYSTEM_INCLUDE_DIRECTORIES>)
    target_compile_definitions(${room}_cold PRIVATE $<TARGET_PROPERTY:${room},COMPILE_DEFINITIONS>)
    symbolon_cold(${room}_cold)
    target_sources(${room} PRIVATE $<TARGET_OBJECTS:${room}_cold>)
  endif()
  foreach(source IN LISTS sources)
    if(ROOM_COLD AND source MATCHES "${ROOM_COLD}")
      target_sources(${room}_cold PRIVATE ${source})
      continue()
    endif()
    set(unit main)
    if(ROOM_APART AND source MATCHES "${ROOM_APART}")
      set(unit apart)
    endif()
    target_sources(${room} PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}/${source})
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${unit})
  endforeach()
endfunction()
