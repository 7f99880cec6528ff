# `symbolon serve` and the node's API, through the tools that their callers have.
set(python ${CMAKE_CURRENT_SOURCE_DIR}/run ${Python3_EXECUTABLE})
set(environment PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/system)
symbolon_process_test(service.calls FILE service_test.py ENVIRONMENT ${environment} COMMAND ${python} service_test.py)
foreach(name node_api clerk_calls lookup_log upkeep visas holder party outage stalls)
  symbolon_process_test(service.${name} FILE ${name}_test.py ENVIRONMENT ${environment} COMMAND ${python} ${name}_test.py)
endforeach()
# Debian installs grpcio only for its own Python.
symbolon_process_test(service.stock_client FILE stock_client_test.py ENVIRONMENT ${environment}
                      COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run /usr/bin/python3 stock_client_test.py)
symbolon_long_test(system service ${python} service_test.py)
set_property(TEST long.service APPEND PROPERTY ENVIRONMENT ${environment})
symbolon_long_test(system service.stalls ${python} stalls_test.py)
set_property(TEST long.service.stalls APPEND PROPERTY ENVIRONMENT ${environment})
