symbolon_tests(office DEPENDS symbolon_office PkgConfig::rsvg)
file(GLOB import_tests CONFIGURE_DEPENDS import/*.cc)
target_sources(office_test PRIVATE ${import_tests} ${CMAKE_SOURCE_DIR}/tests/identity/issued.cc ${CMAKE_SOURCE_DIR}/tests/bench/proof_size.cc)
target_compile_definitions(office_test PRIVATE SYMBOLON_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
symbolon_exhaustive_cases(office TableProperty.* *.Random* *.ManyPagesInManyScriptsPrint *.NothingOverlapsOrLeavesThePage)

# Other programs read our documents, and we refuse theirs if need be.
add_executable(document_samples samples/document_samples.cc)
target_link_libraries(document_samples PRIVATE symbolon_office)
symbolon_unoptimised(document_samples)
find_program(NODE node REQUIRED)
symbolon_test(office.documents_test ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/npm/documents_test.mjs
  ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(office.documents_test PROPERTIES LABELS system COST 20 TIMEOUT 300)
symbolon_exhaustive(office.documents_test)
symbolon_exhaustive_targets(document_samples)

# Whole lives in two states, through the table of operations (world/README.md).
file(GLOB_RECURSE world_sources CONFIGURE_DEPENDS world/*.cc)
add_executable(symbolon-world-sim ${world_sources} ${CMAKE_SOURCE_DIR}/node/answering/untagged_batches.cc)
target_link_libraries(symbolon-world-sim PRIVATE symbolon_allocator symbolon_cheap_crypto symbolon_app)
target_link_options(symbolon-world-sim PRIVATE LINKER:--wrap=dlsym
  LINKER:--wrap=_ZN8symbolon3api6Client6CreateENS0_13ClientOptionsE,--wrap=_ZN8symbolon4http3AskERKNS0_7RequestE)
symbolon_unoptimised(symbolon-world-sim)
set(world_on_postgres ${CMAKE_SOURCE_DIR}/scripts/postgres run $<TARGET_FILE:symbolon-world-sim>)
symbolon_test(office.simulation_of_world symbolon-world-sim 0 60)
# In this history, the network moves twice after an eVisa was issued.
symbolon_test(office.simulation_of_two_moves symbolon-world-sim 350126)
# In this one, a released death gets the attestation number that another had before a move.
symbolon_test(office.simulation_of_reused_number symbolon-world-sim 370831)
# Here an undo brings back a provisional suspension of a record whose earlier one a clerk had lifted.
symbolon_test(office.simulation_of_second_suspension symbolon-world-sim --guarantees 420685)
# Here a clerk keeps a published value that was corrected by hand, and the source then changes its own once more.
symbolon_test(office.simulation_of_kept_correction symbolon-world-sim --guarantees 440608)
symbolon_test(office.simulation_of_fixed_histories symbolon-world-sim --fixed)
symbolon_test(office.simulation_of_guarantees symbolon-world-sim --guarantees 0 20)
symbolon_test(office.simulation_of_guarantees_without_limit symbolon-world-sim --guarantees --no-limit 0 3)
set_property(TEST office.simulation_of_guarantees_without_limit PROPERTY PASS_REGULAR_EXPRESSION "more than the limit allows")
symbolon_test(office.simulation_of_world_on_postgres ${world_on_postgres} 0 6)
symbolon_test(office.simulation_of_guarantees_on_postgres ${world_on_postgres} --guarantees 0 3)
symbolon_test(office.simulation_of_crashes symbolon-world-sim --sweep 1 0 4)
symbolon_test(office.simulation_of_crashes_on_postgres ${world_on_postgres} --sweep 1 --only "records revoke" 0 12)
get_directory_property(simulations TESTS)
list(FILTER simulations INCLUDE REGEX ^office.simulation)
symbolon_exhaustive(${simulations})
symbolon_exhaustive_targets(symbolon-world-sim)
symbolon_long_test(seeds world symbolon-world-sim --seconds 3600)
symbolon_long_test(seeds world_on_postgres ${world_on_postgres} --seconds 600)
symbolon_long_test(seeds guarantees symbolon-world-sim --guarantees --seconds 900)
symbolon_long_test(seeds guarantees_on_postgres ${world_on_postgres} --guarantees --seconds 300)
symbolon_long_test(seeds crashes symbolon-world-sim --sweep 8 0 200)
symbolon_long_test(seeds crashes_on_postgres ${world_on_postgres} --sweep 1 0 120)
symbolon_long_test(seeds retries_on_postgres ${world_on_postgres} --fixed late_retries)
set_property(TEST long.world long.crashes long.crashes_on_postgres PROPERTY TIMEOUT 4000)
symbolon_test(office.faults_fit_the_code ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/world/plant.py --check)
symbolon_long_test(seeds office_faults ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/world/plant.py ${CMAKE_BINARY_DIR})

symbolon_test(office.postgres_test ${CMAKE_SOURCE_DIR}/scripts/postgres run $<TARGET_FILE:office_test> --gtest_filter=PostgresPipeline.*)
# Its cases skip themselves without a server.
set_property(TEST office.postgres_test APPEND PROPERTY FAIL_REGULAR_EXPRESSION SKIPPED)
symbolon_exhaustive(office.postgres_test)
