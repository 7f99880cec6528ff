# symbolon_version defines symbolon::Version() (base/version.h). It changes with every commit, so only what is installed links it.
if(CMAKE_SCRIPT_MODE_FILE)
  # git archive fills this in. A checkout asks git. The length is fixed, because git's own choice differs between clones.
  set(commit "$Format:%H$")
  if(commit MATCHES "^[0-9a-f]+$")
    string(SUBSTRING ${commit} 0 12 commit)
  else()
    execute_process(COMMAND git -c safe.directory=${SOURCE} --git-dir=.git describe --always --abbrev=12 --dirty --exclude=*
      WORKING_DIRECTORY ${SOURCE} OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  endif()
  if(commit STREQUAL "")
    set(commit "unknown commit")
  endif()
  file(CONFIGURE OUTPUT ${OUT} CONTENT
    "#include \"base/version.h\"\nconst char* symbolon::Version() { return \"${VERSION} (${commit})\"; }\n")
  return()
endif()

set(version_file ${CMAKE_BINARY_DIR}/generated/version.cc)
add_custom_target(symbolon_commit BYPRODUCTS ${version_file} VERBATIM
  COMMAND ${CMAKE_COMMAND} -DSOURCE=${CMAKE_SOURCE_DIR} -DVERSION=${PROJECT_VERSION} -DOUT=${version_file} -P ${CMAKE_CURRENT_LIST_FILE})
add_library(symbolon_version STATIC ${version_file})
add_dependencies(symbolon_version symbolon_commit)
target_link_libraries(symbolon_version PRIVATE symbolon_flags)
set_target_properties(symbolon_version PROPERTIES UNITY_BUILD OFF)
