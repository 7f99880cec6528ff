symbolon_room(base DEPENDS absl::cord absl::status absl::statusor fmt::fmt OpenSSL::Crypto PkgConfig::sodium)
