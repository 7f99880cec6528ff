symbolon_room(office
              COLD answers certificate connectors format0 national notices pictures undo waiting wallet
                   passphrase_forms.cc passphrase_lock.cc
                   changes/change_records.cc vault/sources/guessed_sources.cc vault/cases/former_run_memory.cc model/waiting_changes.cc
                   publish/propose.cc publish/proposed_source.cc publish/remembered.cc
                   registering/record_reporter.cc
                   vault/maintenance/merge.cc vault/maintenance/migration.cc vault/maintenance/rekeying.cc
                   vault/notices/notice_store.cc vault/approvals/approval_use.cc vault/approvals/approvals.cc
                   vault/approvals/duplicate_requests.cc
                   vault/approvals/request_encoding.cc vault/approvals/request_text.cc
                   vault/approvals/approvers.cc vault/approvals/lapse_forecast.cc vault/approvals/outdated_requests.cc
                   vault/approvals/waiting_requests.cc vault/sources/event_queue.cc vault/staff/reply_store.cc
                   vault/recovery/erasures_copy.cc vault/writing/task_lists.cc
              DEPENDS symbolon_client symbolon_tables PkgConfig::sqlite3 PkgConfig::qrencode Boost::locale ${CMAKE_DL_LIBS})
# These are loaded when they are needed (certificate/drawing_libraries.h, vault/database/postgres_link.h).
target_include_directories(symbolon_office SYSTEM PUBLIC ${rsvg_INCLUDE_DIRS} ${pangocairo_INCLUDE_DIRS} ${libpq_INCLUDE_DIRS})
# The desk's reader of codes is part of the program (pictures/code_reader.h).
set(web ${CMAKE_SOURCE_DIR}/agency/desk/web)
set(reader ${CMAKE_CURRENT_BINARY_DIR}/reader_script)
file(GLOB reader_sources CONFIGURE_DEPENDS ${web}/src/reader/*)
add_custom_command(
  OUTPUT ${reader}.cc
  COMMAND ${web}/build build_reader.mjs ${reader}.js ${reader}.cc
  DEPENDS ${reader_sources} ${web}/build ${web}/build_reader.mjs ${web}/package-lock.json
          ${CMAKE_SOURCE_DIR}/agency/verifier/src/other_documents.ts
  VERBATIM)
target_sources(symbolon_office PRIVATE ${reader}.cc)
symbolon_generates(symbolon_office ${reader}.cc)
