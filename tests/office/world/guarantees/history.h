#pragma once
// A random history in which registers, lists, OpenCRVS and clerks decide about the same few records.

#include <cstdint>

#include "tests/office/world/guarantees/reached.h"

namespace symbolon::world {
class Stage;
}

namespace symbolon::world::guarantees {

// Throws if a guarantee is broken.
void Live(Stage& stage, uint64_t seed, Reached& reached);

}  // namespace symbolon::world::guarantees
