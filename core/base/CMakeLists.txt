symbolon_room(base DEPENDS absl::cord absl::status absl::statusor fmt::fmt OpenSSL::Crypto PkgConfig::sodium)
# Only macros of ICU are used, so a node does not load it.
target_include_directories(symbolon_base SYSTEM PRIVATE ${ICU_INCLUDE_DIRS})
