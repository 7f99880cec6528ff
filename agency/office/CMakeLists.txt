symbolon_room(office
              COLD certificate connectors national notices waiting wallet
                   publish/answer_case.cc publish/change_records.cc publish/format0_files.cc publish/format0_import.cc
                   publish/propose.cc publish/remembered.cc publish/undo_publication.cc registering/record_reporter.cc
                   vault/maintenance/merge.cc vault/maintenance/migration.cc vault/maintenance/rekeying.cc
                   vault/notices/notice_store.cc vault/staff/approvals.cc
              DEPENDS PkgConfig::systemd symbolon_client symbolon_tables PkgConfig::sqlite3 PkgConfig::qrencode Boost::locale ${CMAKE_DL_LIBS})
# These are loaded when they are needed (certificate/drawing_libraries.h, vault/database/postgres_link.h).
target_include_directories(symbolon_office SYSTEM PUBLIC ${rsvg_INCLUDE_DIRS} ${pangocairo_INCLUDE_DIRS} ${libpq_INCLUDE_DIRS})
if(IPSEC_MB)
  target_link_libraries(symbolon_office PRIVATE ${IPSEC_MB})
  target_compile_definitions(symbolon_office PUBLIC SYMBOLON_HAS_IPSEC_MB)
endif()
