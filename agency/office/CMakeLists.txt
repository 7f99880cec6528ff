symbolon_room(office COLD "^(connectors|national|notices|waiting|wallet)/"
              "^certificate/(drawing|emblem|fill|letterhead|master_page|open_fonts|p|render|s|t|.*words)"
              "^executor/(registrar_move|registrar_recovery|vault_watch)"
              "^publish/(answer_case|change_records|column_questions|format0|propose|reissue|remembered|renumbering|undo)"
              "^registering/record_reporter" "^rules/undo" "^pictures/(file_codes|pdf_pages)" "^vault/recovery/fallback"
              "^vault/.*/(activity|approvals|drafts|log_export|mapping_store|merge|migration|notice|rekey|.*backups|.*upgrade)"
              DEPENDS PkgConfig::systemd symbolon_client symbolon_tables PkgConfig::sqlite3 PkgConfig::qrencode Boost::locale ${CMAKE_DL_LIBS})
# These are loaded when they are needed (certificate/drawing_libraries.h, vault/database/postgres_link.h).
target_include_directories(symbolon_office SYSTEM PUBLIC ${rsvg_INCLUDE_DIRS} ${pangocairo_INCLUDE_DIRS} ${libpq_INCLUDE_DIRS})
if(IPSEC_MB)
  target_link_libraries(symbolon_office PRIVATE ${IPSEC_MB})
  target_compile_definitions(symbolon_office PUBLIC SYMBOLON_HAS_IPSEC_MB)
endif()
