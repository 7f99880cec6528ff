#pragma once
// One history of the world. Its seed decides all that happens.

#include <filesystem>
#include <functional>

#include "tests/office/world/coverage.h"

namespace symbolon::world {

class Sweep;

struct History {
  std::string trace;
  std::string violation;  // empty: there was none
};

// The operations that change records, and that no step is drawn for.
std::set<std::string> UndrawnOperations();

// The two operations that this seed's history tries on one person, among its random steps. Consecutive seeds go through all pairs.
Coverage::Pair AimOf(uint64_t seed);

// `folder` is made and removed. With a `database`, one vault moves there, and all that the database had is deleted.
// A `sweep` gets the history's calls.
History RunHistory(uint64_t seed, const std::filesystem::path& folder, const std::string& database,
                   Coverage& coverage, Sweep* sweep = nullptr);

// Makes the product's random bytes follow from the seeds. Call it before sodium_init.
void UseSeededRandomness();
// Does the work with the random bytes of this seed.
void RunSeeded(uint64_t seed, const std::function<void()>& work);

}  // namespace symbolon::world
