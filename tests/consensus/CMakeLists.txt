symbolon_tests(consensus OPTIMISED DEPENDS symbolon_test_support LABELS tsan)
