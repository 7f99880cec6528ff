# The TypeScript package of agency/verifier/.
add_executable(verifier-oracle oracle.cc)
target_link_libraries(verifier-oracle PRIVATE symbolon_client)
symbolon_unoptimised(verifier-oracle)
target_link_options(verifier-oracle PRIVATE LINKER:--wrap=crypto_sign_verify_detached)

set(run ${CMAKE_CURRENT_SOURCE_DIR}/run)
symbolon_test(verifier.agreement ${run} node --test agreement_test.mjs)
symbolon_test(verifier.api ${run} node --test api_test.mjs vectors_test.mjs)
symbolon_test(verifier.package ${run} ../system/own_ports ${Python3_EXECUTABLE} package_test.py)
set_tests_properties(verifier.agreement verifier.api verifier.package PROPERTIES LABELS system COST 30 TIMEOUT 600
  ENVIRONMENT "SYMBOLON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/system")
symbolon_long_test(seeds verifier_agreement ${run} node --test agreement_test.mjs)
