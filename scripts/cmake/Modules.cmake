# The functions with which a module declares itself.
#
# Optimising takes most of a compiler's time, so SYMBOLON_QUICK_BUILD optimises only the hot code, which the benchmark's
# profiles show. The rest is cold. The linker keeps the first copy of each inline function for all callers, so the hot libraries
# must stand before all cold code. Only mold allows that order. Without it, all of the product is optimised.
if(MOLD AND SYMBOLON_QUICK_BUILD)
  set(SYMBOLON_HAS_COLD_CODE ON)
endif()

# With SYMBOLON_WERROR, clang also checks locks. It needs an annotated std::mutex, which the precompiled headers bring.
if(SYMBOLON_WERROR AND CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  set(SYMBOLON_ANNOTATED_MUTEX ${CMAKE_CURRENT_LIST_DIR}/annotated_mutex.h)
endif()

# symbolon_precompiled(name headers...): a precompiled header with what many files include, and these.
function(symbolon_precompiled name)
  file(CONFIGURE OUTPUT ${name}.cc CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/${name}.cc)
  target_link_libraries(${name} PRIVATE symbolon_flags absl::statusor fmt::fmt)
  target_precompile_headers(${name} PRIVATE ${SYMBOLON_ANNOTATED_MUTEX} ${CMAKE_SOURCE_DIR}/scripts/cmake/precompiled.h ${ARGN})
endfunction()
symbolon_precompiled(symbolon_headers)
symbolon_precompiled(symbolon_cold_headers)
target_compile_options(symbolon_cold_headers PRIVATE -O0)

# symbolon_link_first(library): whatever links this optimised library prefers its copies of inline functions to those of
# cold code and of tests.
function(symbolon_link_first library)
  if(MOLD)
    target_link_options(${library} INTERFACE $<TARGET_FILE:${library}>)
  endif()
endfunction()

# symbolon_hot(library): optimises it.
function(symbolon_hot library)
  target_precompile_headers(${library} REUSE_FROM symbolon_headers)
  symbolon_link_first(${library})
endfunction()

# symbolon_cold(library): does not optimise it.
function(symbolon_cold library)
  target_compile_options(${library} PRIVATE -O0)
  target_precompile_headers(${library} REUSE_FROM symbolon_cold_headers)
  # Otherwise the system's shared libraries would call its slow copies of the standard library's templates.
  target_link_options(${library} INTERFACE LINKER:--exclude-libs=lib${library}.a)
endfunction()

# symbolon_generates(target files...): a custom command makes these files for the target. As a target of their own, they need not
# wait until its libraries are built. Linters need only `generated_headers`.
add_custom_target(generated_headers)
function(symbolon_generates target)
  add_custom_target(${target}_generated DEPENDS ${ARGN})
  add_dependencies(${target} ${target}_generated)
  add_dependencies(generated_headers ${target}_generated)
endfunction()

# symbolon_room(name [COLD paths...] [HOT files...] [DEPENDS targets...]): a static library of every .cc below the current folder
# (main.cc excepted). COLD lists folders and files, relative to it, and HOT the exceptions. In a unity build the hot files are one
# translation unit and the cold files another. The files of a unit must not define the same name twice.
function(symbolon_room name)
  cmake_parse_arguments(ROOM "" "" "COLD;HOT;DEPENDS" ${ARGN})
  set(room symbolon_${name})
  file(GLOB_RECURSE hot RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.cc)
  list(FILTER hot EXCLUDE REGEX "(^|/)main\\.cc$|/node_modules/")
  set(cold)
  foreach(path IN LISTS ROOM_COLD)
    if(NOT EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${path})
      message(FATAL_ERROR "COLD lists ${path}, which does not exist.")
    endif()
    foreach(source IN LISTS hot)
      cmake_path(IS_PREFIX path ${source} is_listed)
      if(is_listed OR path STREQUAL .)
        list(APPEND cold ${source})
      endif()
    endforeach()
  endforeach()
  list(REMOVE_ITEM cold ${ROOM_HOT})
  list(SORT cold)
  list(REMOVE_ITEM hot ${cold})
  foreach(unit hot cold)
    list(TRANSFORM ${unit} PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
    set_property(SOURCE ${${unit}} PROPERTY UNITY_GROUP ${unit})
  endforeach()

  add_library(${room} STATIC ${hot})
  target_link_libraries(${room} PUBLIC symbolon_flags ${ROOM_DEPENDS})
  set_target_properties(${room} PROPERTIES UNITY_BUILD_MODE GROUP)
  if(NOT cold OR NOT SYMBOLON_HAS_COLD_CODE)
    target_sources(${room} PRIVATE ${cold})
    symbolon_hot(${room})
  elseif(NOT hot)
    target_sources(${room} PRIVATE ${cold})
    symbolon_cold(${room})
  else()
    add_library(${room}_cold STATIC ${cold})
    target_link_libraries(${room}_cold PRIVATE symbolon_flags ${ROOM_DEPENDS})
    target_include_directories(${room}_cold SYSTEM PRIVATE $<TARGET_PROPERTY:${room},INTERFACE_SYSTEM_INCLUDE_DIRECTORIES>)
    target_compile_definitions(${room}_cold PRIVATE $<TARGET_PROPERTY:${room},COMPILE_DEFINITIONS>)
    target_link_libraries(${room} INTERFACE ${room}_cold)
    symbolon_hot(${room})
    symbolon_cold(${room}_cold)
  endif()
endfunction()
