symbolon_room(client COLD "^(checkup|documents/chip|governance|offices|seals|wallet)/" "^audit/(audit_report|audit_text|last_export)"
              "^documents/(foreign|holder_key|signer|trust_list|vds_nc)" ^offline/sync ^verify/chip_
              "^(check_address|own_certificate|ownership|profile|training|web_certificate)"
              DEPENDS symbolon_api symbolon_files symbolon_http symbolon_identity symbolon_lookup OpenSSL::Crypto
              ZLIB::ZLIB absl::time)
target_compile_definitions(symbolon_client PRIVATE SYMBOLON_VERSION="${PROJECT_VERSION}")
