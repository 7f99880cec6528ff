#pragma once
// Counts votes by state. Agencies of one state obey one government, so they may fail or lie together.

#include <optional>
#include <string>
#include <vector>

#include "ledger/members/registry.h"

namespace symbolon {

// A state whose agencies hold more votes than the network withstands.
struct DominantCountry {
  std::string country;  // the part of an agency's id before the hyphen
  std::vector<std::string> agencies;
  size_t all_votes = 0;
  size_t safe_votes = 0;

  // These are sentences without a full stop. Warning joins the other two.
  std::string Danger() const;
  std::string Remedy() const;
  std::string Warning() const;
};

// Returns the state with the most votes, if it has more than `liars`. A single vote never counts as too many.
std::optional<DominantCountry> FindDominantCountry(const ledger::Registry& registry, size_t liars);

// Returns what the voters withstand, to follow the word "withstand". It promises no liar if one state dominates.
std::string DescribeTolerance(const ledger::Registry& registry);

}  // namespace symbolon
