symbolon_room(base DEPENDS absl::cord absl::status absl::statusor absl::strings absl::time fmt::fmt OpenSSL::Crypto PkgConfig::sodium)
# Only macros of ICU are used, so a node does not load it.
target_include_directories(symbolon_base SYSTEM PRIVATE ${ICU_INCLUDE_DIRS})
if(IPSEC_MB)
  target_link_libraries(symbolon_base PRIVATE ${IPSEC_MB})
  target_compile_definitions(symbolon_base PRIVATE SYMBOLON_HAS_IPSEC_MB)
endif()
