#pragma once
// Finds the machine-readable zones that belong to a paper (docs/specification/verdicts.md#several-papers). The functions
// have no side effects.

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "client/judge/checked_paper.h"
#include "client/scans/zone.h"

namespace symbolon {

// The numbers are places in the list of zones.
struct Companions {
  std::vector<size_t> passports{};
  std::vector<size_t> printed{};  // These zones are printed beside the paper's seal.
};

// `alone` is the verdict on the paper by itself. A visa gets the passports that have its number. With
// `compares_holder`, any other genuine paper gets the passports of the people whom it names.
Companions FindCompanions(const CheckedPaper& alone, bool compares_holder,
                          std::span<const passports::Zone> zones);

// Returns the passport among `candidates` that differs least from a certificate, or the first of several such.
std::optional<size_t> FindClosestPassport(const identity::PresentationFacts& certificate,
                                          std::span<const passports::Zone> zones,
                                          std::span<const size_t> candidates);

// Whether the paper counts only with a passport, and has none yet.
bool LacksPassport(const CheckedPaper& paper);

}  // namespace symbolon
