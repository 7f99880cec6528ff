#pragma once

#include <cstdlib>

namespace symbolon {

// How much a test tries: `quick` in scripts/test, and `full` in scripts/long-tests.
template <typename Number>
Number QuickOrFull(Number quick, Number full) {
  return std::getenv("SYMBOLON_LONG_TESTS") == nullptr ? quick : full;
}

}  // namespace symbolon
