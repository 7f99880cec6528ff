#pragma once
// Decisions in words for those who sign them.

#include <string>

#include "ledger/entries/governance.h"
#include "ledger/members/registry.h"

namespace symbolon::ledger {

// What becomes different from the registry now: "KEN-CRS: its certificate authority is replaced (old 12ab…, new 34cd…). Nothing else
// changes". DescribeAction says what the decision states, for logs.
std::string DescribeChange(const Action& action, const Registry& now);

// Returns words such as "issues birth, death" or "issues nothing".
std::string RecordTypesOf(const Agency& agency);

// Covers all that a new agency or node says of itself, so that two people can compare it by telephone: "12ab 34cd …".
std::string RequestDigest(const Agency& agency);
std::string RequestDigest(const Node& node);

}  // namespace symbolon::ledger
