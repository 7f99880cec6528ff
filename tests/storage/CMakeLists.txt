# A disk in memory, for these tests and for simulations of whole nodes.
add_library(symbolon_simulated_disk STATIC
  support/simulated_database.cc support/simulated_disk.cc support/simulated_rows.cc)
target_link_libraries(symbolon_simulated_disk PUBLIC symbolon_storage INTERFACE symbolon_allocator)
symbolon_hot(symbolon_simulated_disk)

symbolon_tests(storage DEPENDS symbolon_simulated_disk)
set_property(TEST unit.storage PROPERTY COST 100)
symbolon_exhaustive_cases(storage CrashTest.*AtAnyMoment CrashTest.Every* DamageTest.NoFlippedBit*)
