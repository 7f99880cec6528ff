symbolon_room(cli COLD .
              DEPENDS symbolon_desk symbolon_front symbolon_provision symbolon_serve symbolon_storage)

# The demo's tables are part of the program (demo/samples.h).
file(GLOB samples CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/samples/*.csv ${CMAKE_SOURCE_DIR}/samples/*.mapping.toml)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${samples})
set(rows)
foreach(sample IN LISTS samples)
  get_filename_component(name ${sample} NAME)
  file(READ ${sample} bytes HEX)
  string(REGEX REPLACE ".." "\\\\x\\0" bytes ${bytes})
  string(APPEND rows "{\"${name}\", \"${bytes}\"sv},\n")
endforeach()
file(CONFIGURE OUTPUT samples.cc @ONLY CONTENT [[
#include "cli/demo/samples.h"
std::span<const symbolon::cli::SampleFile> symbolon::cli::SampleFiles() {
  using std::literals::operator""sv;
  static constexpr SampleFile kFiles[] = {@rows@};
  return kFiles;
}
]])
target_sources(symbolon_cli PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/samples.cc)

# A terminal calls attributes, their values and the record types what the desk calls them (plain_words.h).
set(desk_words ${CMAKE_SOURCE_DIR}/agency/desk/web/src/languages/common/en.json)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${desk_words})
file(STRINGS ${desk_words} words ENCODING UTF-8 REGEX "^ *\"(attribute|value|type)\\.")
list(TRANSFORM words REPLACE "^ *(\"[^\"]*\"): (\".*\"),?$" "{\\1, \\2},\n")
list(JOIN words "" words)
file(CONFIGURE OUTPUT desk_words.inc @ONLY CONTENT "@words@")
target_include_directories(symbolon_cli PRIVATE ${CMAKE_CURRENT_BINARY_DIR})

add_executable(symbolon commands/main.cc)
target_link_libraries(symbolon PRIVATE symbolon_cli symbolon_version)
target_precompile_headers(symbolon REUSE_FROM symbolon_headers)
