symbolon_room(client COLD "^(audit|checkup|governance|offices|wallet)/"
              DEPENDS symbolon_api symbolon_files symbolon_http symbolon_identity symbolon_lookup OpenSSL::Crypto
              ZLIB::ZLIB absl::time)
target_compile_definitions(symbolon_client PRIVATE SYMBOLON_VERSION="${PROJECT_VERSION}")
