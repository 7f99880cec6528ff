symbolon_room(client
              COLD checkup documents/chip governance offices past seals wallet
                   audit/audit_report.cc audit/audit_text.cc audit/entry_search.cc
                   audit/period.cc audit/report_page.cc audit/run_audit.cc
                   audit/cosigned_checkpoints.cc audit/dated_ahead.cc audit/dated_behind.cc audit/witness_check.cc
                   offline/sync.cc offline/sync_lists.cc
                   documents/foreign.cc documents/signer.cc documents/trust_list.cc documents/vds_nc.cc
                   verify/chip_files.cc judge/chip_report.cc profile/profile.cc
              DEPENDS symbolon_api symbolon_files symbolon_http symbolon_identity symbolon_lookup OpenSSL::Crypto
              ZLIB::ZLIB absl::time)
target_compile_definitions(symbolon_client PRIVATE SYMBOLON_VERSION="${PROJECT_VERSION}")
