symbolon_room(tables COLD proposal
              DEPENDS symbolon_identity absl::strings absl::time PkgConfig::zip PkgConfig::expat PkgConfig::uchardet)
