symbolon_tests(cli DEPENDS symbolon_cli)
target_sources(cli_test PRIVATE ${CMAKE_SOURCE_DIR}/tests/identity/issued.cc)

symbolon_test(cli.help ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/help_test.py)
symbolon_exhaustive(cli.help)
set_tests_properties(cli.help PROPERTIES TIMEOUT 300 ENVIRONMENT "SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
