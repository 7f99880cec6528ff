# symbolon-attacker: one member's node or client that lies, for ../attack_test.py and ../governance_attack_test.py.
file(GLOB sources CONFIGURE_DEPENDS *.cc)
add_executable(symbolon-attacker ${sources})
set_target_properties(symbolon-attacker PROPERTIES UNITY_BUILD_BATCH_SIZE 8)  # two attacks use one name
target_link_libraries(symbolon-attacker PRIVATE symbolon_node symbolon_client)
symbolon_unoptimised(symbolon-attacker)
