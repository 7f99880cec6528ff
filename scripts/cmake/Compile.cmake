# One place for compiler and linker flags.

if(NOT CMAKE_CXX_COMPILER_LAUNCHER)
  # Huge pages save the compiler some of its page faults. Clang also gains a twentieth from the node's allocator.
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU OR CMAKE_CROSSCOMPILING)
    set(CMAKE_CXX_COMPILER_LAUNCHER env GLIBC_TUNABLES=glibc.malloc.hugetlb=1)
  else()
    list(GET jemalloc_LINK_LIBRARIES 0 allocator)
    set(CMAKE_CXX_COMPILER_LAUNCHER env LD_PRELOAD=${allocator} MALLOC_CONF=thp:always,dirty_decay_ms:-1)
  endif()
  find_program(CCACHE ccache)
  if(CCACHE)
    # In its depend mode a miss costs no second run of the preprocessor. The rest lets it cache precompiled headers.
    list(APPEND CMAKE_CXX_COMPILER_LAUNCHER CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros ${CCACHE})
  endif()
endif()
find_program(MOLD mold)
if(MOLD)
  add_link_options(-fuse-ld=mold)
endif()
add_link_options(LINKER:--as-needed)

# Every build has stack canaries, full RELRO, our assertions and those of the standard library. So the tests meet the checks
# that could stop a packaged program, except _FORTIFY_SOURCE. scripts/package adds that, with the distribution's other flags.
add_compile_options(-fstack-protector-strong -UNDEBUG -D_GLIBCXX_ASSERTIONS)
add_link_options(LINKER:-z,relro,-z,now)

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
  -Wall -Wextra -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wimplicit-fallthrough $<$<BOOL:${SYMBOLON_WERROR}>:-Werror>)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  target_compile_options(symbolon_flags INTERFACE
    # In a unity build g++ takes .cc files for headers.
    -Wno-subobject-linkage
    # g++ at -O2 is wrong about these in correct code of StatusOr, std::optional, std::string and initializer lists.
    -Wno-maybe-uninitialized -Wno-array-bounds -Wno-stringop-overflow -Wno-stringop-overread -Wno-restrict -Wno-dangling-pointer)
else()
  target_compile_options(symbolon_flags INTERFACE
    # ccache can then reuse a precompiled header.
    "SHELL:-Xclang -fno-pch-timestamp"
    # Later versions name some of Abseil's templates differently from the g++ that has built the system's libraries.
    $<$<VERSION_GREATER_EQUAL:$<CXX_COMPILER_VERSION>,18>:-fclang-abi-compat=17>)
endif()
if(SYMBOLON_SANITIZE)
  # The C files are libraries that tests preload, also into programs that have no sanitizer.
  add_compile_options("$<$<COMPILE_LANGUAGE:CXX>:-fsanitize=${SYMBOLON_SANITIZE};-fno-omit-frame-pointer;-fno-sanitize-recover=all>")
  add_link_options("$<$<LINK_LANGUAGE:CXX>:-fsanitize=${SYMBOLON_SANITIZE}>")
endif()

function(symbolon_uses_asio target)
  # Boost 1.74 does not know that clang has coroutines.
  target_compile_definitions(${target} PRIVATE BOOST_ASIO_HAS_CO_AWAIT BOOST_ASIO_HAS_STD_COROUTINE)
  # Its Beast uses std::aligned_storage, which C++23 deprecates.
  target_compile_options(${target} PRIVATE -Wno-deprecated-declarations)
  # Boost.Asio has fences, which the thread sanitizer ignores and g++ warns of.
  if(SYMBOLON_SANITIZE STREQUAL thread)
    target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-tsan>)
  endif()
endfunction()
