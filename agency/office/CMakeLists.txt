# These run rarely, or mostly wait for the database.
string(JOIN | cold "^(certificate|national|notices|registry|travellers|waiting|wallet)/"
  "^executor/(registrar_move|registrar_recovery|vault_watch)"
  "^publish/(change_records|column_questions|format0|propose|reissue|remembered|renumbering|revived|undo)"
  "^vault/(activity|approvals|drafts|fallback|log_export|mapping_store|merge|migration|notice|rekey|staff|.*backups|.*upgrade)")
symbolon_room(office COLD ${cold}
              DEPENDS symbolon_client symbolon_tables PkgConfig::sqlite3 PkgConfig::qrencode Boost::locale ${CMAKE_DL_LIBS})
# These are loaded when they are needed (certificate/drawing_libraries.h, vault/postgres_link.h).
target_include_directories(symbolon_office SYSTEM PUBLIC ${rsvg_INCLUDE_DIRS} ${pangocairo_INCLUDE_DIRS} ${libpq_INCLUDE_DIRS})
if(IPSEC_MB)
  target_link_libraries(symbolon_office PRIVATE ${IPSEC_MB})
  target_compile_definitions(symbolon_office PUBLIC SYMBOLON_HAS_IPSEC_MB)
endif()
