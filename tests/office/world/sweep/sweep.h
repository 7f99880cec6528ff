#pragma once
// Interrupts the calls of the world's histories at each of their commits in turn, and judges what is left (../README.md).

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "tests/office/world/world.h"

namespace symbolon::world {

class Sweep {
 public:
  // It sweeps at most this many calls of each operation. They all differ in their number of commits and messages.
  // If `only` is not empty, it names the one operation to sweep.
  Sweep(size_t calls_of_each, std::string only) : calls_of_each_(calls_of_each), only_(std::move(only)) {}

  // Sweeps the call if it succeeds and is of a new kind, and prints the violations. The world is then as before.
  void Take(World& world, const Scene& scene, const app::Policy& policy, const World::Call& call);

  // Prints what was swept of these operations, and returns whether there was no violation. With `needs_all`, an operation that was
  // never swept is one.
  bool Report(const std::set<std::string>& operations, bool needs_all) const;

  struct Counts {
    std::set<int> lengths{};  // the steps of each swept call
    uint64_t faults = 0, with_approval = 0, named = 0, violations = 0;
  };

 private:
  const size_t calls_of_each_;
  const std::string only_;
  std::map<std::string, Counts> counts_;  // by operation
};

}  // namespace symbolon::world
