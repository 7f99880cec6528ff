symbolon_room(tables COLD proposal HOT proposal/encoding_question.cc proposal/table_sample.cc
              DEPENDS symbolon_identity absl::strings absl::time PkgConfig::zip PkgConfig::expat)

set(OUT ${CMAKE_CURRENT_BINARY_DIR}/iso_3166_names.inc)
include(${PROJECT_SOURCE_DIR}/scripts/cmake/CountryNames.cmake)
target_include_directories(symbolon_tables PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
