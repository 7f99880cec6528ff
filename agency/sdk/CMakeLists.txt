# libsymbolon: the public face of client/, for other software. It exports only what include/ declares.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

add_library(symbolon_sdk SHARED verifier.cc)
target_include_directories(symbolon_sdk PUBLIC
  $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
target_compile_features(symbolon_sdk INTERFACE cxx_std_17)
target_link_libraries(symbolon_sdk PRIVATE symbolon_client symbolon_version)
target_precompile_headers(symbolon_sdk REUSE_FROM symbolon_headers)
target_link_options(symbolon_sdk PRIVATE LINKER:--version-script=${CMAKE_CURRENT_SOURCE_DIR}/exports.map LINKER:--as-needed)
if(NOT SYMBOLON_SANITIZE)
  target_link_options(symbolon_sdk PRIVATE LINKER:--no-undefined)
endif()
# When a public struct grows, raise SOVERSION, abi0 and the name of the Debian package. Programs that are built already then
# keep their library.
set_target_properties(symbolon_sdk PROPERTIES OUTPUT_NAME symbolon EXPORT_NAME client VERSION ${PROJECT_VERSION} SOVERSION 0
  LINK_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/exports.map)

set(package_folder ${CMAKE_INSTALL_LIBDIR}/cmake/Symbolon)
install(TARGETS symbolon_sdk EXPORT Symbolon)
install(DIRECTORY include/symbolon TYPE INCLUDE)
install(EXPORT Symbolon NAMESPACE Symbolon:: FILE SymbolonConfig.cmake DESTINATION ${package_folder})
write_basic_package_version_file(SymbolonConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/SymbolonConfigVersion.cmake DESTINATION ${package_folder})
