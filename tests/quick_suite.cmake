# What a plain scripts/test runs of the tests with real processes: each capability once, from end to end. All of their other cases
# need --all. A line names a test, and the beginnings of its cases' names. Without a case, the whole test runs.

# The README
quick(system.readme_test)
quick(system.demo_test)

# The office
quick(system.publish_test test_skip_bad_publishes_the_good_rows)
quick(system.statuses_test test_later_exports_change_statuses)
quick(system.records_test test_a_clerk_finds_and_revokes_the_right_record)
quick(system.decisions_test test_a_wrong_table_is_undone)
quick(system.letterhead_test test_the_sheet_has_the_texts)
quick(system.retention_test test_a_date_stays_with_its_record)
quick(system.clerks_test test_no_command_gets_past_a_rule)
quick(desk.login_test "credentials must be given after the log-in began")
quick(system.offices_test test_an_office_is_renewed)
quick(system.national_test test_who_may_change_print_and_see)
quick(system.notices_test test_a_notice_its_correction_and_its_withdrawal)
quick(system.opencrvs_test test_every_event_ends_as_it_should test_a_file_that_is_put_there_is_published)
quick(system.recovery_test test_what_happened_after_the_backup)
quick(system.rekey_test test_a_file_its_log_and_an_earlier_backup)
quick(system.format0_test test_records_are_attested_anew)

# Checking papers
quick(system.lookup_test test_a_child_without_papers test_passports_at_a_border)
quick(system.chip_test)
quick(system.offline_test test_nodes_and_mirrors_serve_it)
quick(system.leak_test test_nothing_personal_leaves_the_registrar)
quick(service.calls test_the_lines_of_the_manual)
quick(service.visas test_it_issues_a_visa_and_checks_seals)
quick(service.stock_client test_the_worst_page_counts)
quick(desk.wallet_guide_test)
quick(verifier.api)
quick(package.library)

# Operating a network
quick(system.founding_test test_four_states_found_a_network)
quick(system.member_test test_a_voter_is_replaced)
quick(system.mirror_test test_an_agency_works_with_its_mirror)
quick(system.clients_test test_one_of_many_is_revoked_everywhere)
quick(system.certificate_test)
quick(system.token_test test_all_signing_keys_work_from_the_token)
quick(system.disputes_test test_one_network_is_a_witness_of_another)
quick(system.doctor_test test_a_lost_batch_key)

# The main pages
quick(desk.check_test "an officer checks a certificate as PDF")
quick(desk.register_test "an unknown export becomes printed certificates" "a wrong cell of a workbook is corrected")
quick(desk.list_test "a passenger list costs what was said")
quick(desk.ledger_test "an auditor checks everything")
quick(desk.network_test "a node that is away is shown")
quick(desk.site_test "the camera tells valid, revoked and altered apart")
quick(desk.words_test)
