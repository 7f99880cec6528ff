symbolon_tests(consensus SIMULATES "/(invariants|network[a-z_]*|plan|locks_exploration_test)\\.cc$"
  DEPENDS symbolon_test_support symbolon_ledger)
