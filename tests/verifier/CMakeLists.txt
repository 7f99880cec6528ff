# The TypeScript package of agency/verifier/.
add_executable(verifier-oracle oracle.cc)
target_link_libraries(verifier-oracle PRIVATE symbolon_client)
symbolon_unoptimised(verifier-oracle)
target_link_options(verifier-oracle PRIVATE LINKER:--wrap=crypto_sign_verify_detached)

set(run ${CMAKE_CURRENT_SOURCE_DIR}/run)
symbolon_process_test(verifier.agreement COMMAND ${run} node --test agreement_test.mjs)
symbolon_process_test(verifier.api COMMAND ${run} node --test api_test.mjs vectors_test.mjs)
symbolon_process_test(verifier.frozen_codes COMMAND ${run} node --test ../conformance/codes/codes_test.mjs)
symbolon_process_test(verifier.package ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/system
  COMMAND ${run} ../system/own_ports ${Python3_EXECUTABLE} package_test.py)
symbolon_long_test(seeds verifier_agreement ${run} node --test agreement_test.mjs)
