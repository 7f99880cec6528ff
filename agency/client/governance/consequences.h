#pragma once
// What a proposal leads to and nobody may notice before it is decided.

#include <string>
#include <vector>

#include "ledger/members/membership.h"

namespace symbolon {

inline size_t MajorityOf(size_t all) {
  return all / 2 + 1;
}

// Agencies that were to have a vote, and will have none if this is decided as things are now.
std::vector<std::string> AgenciesLosingTheirVote(const ledger::Membership& now, const ledger::Action& action);

// Returns a reminder of lookup.seed if the action adds or removes a node of an agency that answers look-ups, or else an empty string.
std::string WarningOfLookups(const ledger::Registry& now, const ledger::Action& action);

// What the network gains and loses if so many voters may lie, in sentences. Empty if it has too few voters for that.
std::vector<std::string> CostsOfTolerance(const ledger::Registry& now, size_t liars);

// For everybody who proposes or signs it, in sentences. The members can decide it, now or after the change that is under way.
std::vector<std::string> WarningsOf(const ledger::Membership& now, const ledger::Action& action);

// Why the members cannot decide it, and what to do first. `verdict` is that of ledger::JudgeAction.
std::string WhyNot(const ledger::Membership& now, const ledger::Action& action, ledger::Verdict verdict);

}  // namespace symbolon
