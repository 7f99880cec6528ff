#pragma once
// What the people of an office can see of its vault and of the ledger. Two runs of one act leave the same facts, although their
// times, secrets and attestation numbers differ.

#include <set>
#include <string>

#include "tests/office/world/world.h"

namespace symbolon::world {

using Facts = std::multiset<std::string>;

// Returns the records with their statuses, the work queue without its requests, the notices, and the office's settings. If the
// vault does not open, that is the only fact.
Facts FactsAt(World& world, Site& site);

// Tells whether `facts` has an item of the work queue that `other` lacks.
bool HasFurtherTask(const Facts& facts, const Facts& other);

// Lists the facts that are missing from `found`, and those that it has too many.
std::string DifferenceOf(const Facts& found, const Facts& expected);

}  // namespace symbolon::world
