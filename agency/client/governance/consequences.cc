#include "client/governance/consequences.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "client/governance/country_votes.h"
#include "client/governance/founding.h"

namespace symbolon {
namespace {

using ledger::Action;
using ledger::Membership;
using ledger::Policy;
using ledger::Verdict;

Membership After(const Membership& now, const Action& action) {
  const ledger::Decision decision{{now.network, now.version, action}, {}, {}};
  return ledger::AfterDecision(now, decision, now.decided_at + 1, {});
}

std::string LowerThreshold(size_t stewards) {
  return fmt::format("symbolon member propose policy --threshold {}", MajorityOf(stewards));
}

// When one lost key ends all decisions, and did not before.
std::string WarnOfLostKeys(const Policy& now, const Policy& then, const char* when) {
  const size_t all = then.stewards.size();
  const bool is_new = now.steward_threshold != then.steward_threshold || now.stewards.size() != all;
  if (all == 0 || then.steward_threshold != all || !is_new) return "";
  const std::string who = all == 1   ? "only one steward decides"
                          : all == 2 ? "both stewards must sign every decision"
                                     : fmt::format("all {} stewards must sign every decision", all);
  const std::string remedy =
      all > 2
          ? fmt::format("Lower the threshold {}: {}", when, LowerThreshold(all))
          : fmt::format("Add a steward {}: symbolon member propose policy --add-steward steward.json", when);
  return fmt::format("Afterwards {}. If a key is lost, nobody can decide anything any more. {}", who, remedy);
}

std::string WarnOfMinority(const Policy& then) {
  const size_t all = then.stewards.size();
  if (all == 0 || then.steward_threshold >= MajorityOf(all)) return "";
  return fmt::format(
      "Afterwards the threshold is {} of {} stewards, which is no majority: they can decide against the "
      "others. For a majority: symbolon member propose policy --threshold {}",
      then.steward_threshold, all, MajorityOf(all));
}

std::string WarnOfTooFewVoters(const ledger::Registry& now, const ledger::Registry& then) {
  if (now.voters().size() < 4 || then.voters().size() >= 4) return "";
  return "Three voters remain. One liar can then fork the ledger, and withstanding one needs four";
}

// A proposal that changes neither the votes nor f does not repeat what `doctor` says.
std::string WarnOfDominantCountry(const ledger::Registry& now, const ledger::Registry& then) {
  const auto before = FindDominantCountry(now, now.liars), after = FindDominantCountry(then, then.liars);
  if (!after || (before && before->Warning() == after->Warning() && now.liars == then.liars)) return "";
  return "Afterwards " + after->Warning();
}

// An agency's named clients count as long as the steward does who signed their list.
void WarnOfNamedClients(const Policy& now, const Action& action, std::vector<std::string>& warnings) {
  const auto* const change = std::get_if<ledger::ChangePolicy>(&action);
  if (change == nullptr) return;
  for (const ledger::Steward& steward : now.stewards) {
    if (std::ranges::count(change->policy.stewards, steward) > 0) continue;
    warnings.push_back(
        fmt::format("Named clients of {0} that only the steward {0}/{1} has signed for will be refused. "
                    "Another steward of "
                    "{0} should run symbolon client sign before this is decided, or a new one right after",
                    steward.agency, steward.key_id));
  }
}

}  // namespace

std::vector<std::string> AgenciesLosingTheirVote(const Membership& now, const Action& action) {
  const Membership then = After(now, action);
  std::set<std::string> agencies;
  for (const auto& voter : now.registry->voters()) agencies.insert(voter.agency->id);
  for (const auto& voter : then.registry->voters()) agencies.erase(voter.agency->id);
  return {agencies.begin(), agencies.end()};
}

// The registry does not say which node has the seed. A further learner takes nothing from the agency's other node.
std::string WarningOfLookups(const ledger::Registry& now, const Action& action) {
  const auto* const add = std::get_if<ledger::AddNode>(&action);
  const auto* const remove = std::get_if<ledger::RemoveNode>(&action);
  const auto removed = remove == nullptr ? std::nullopt : now.FindNode(remove->number);
  const ledger::Agency* const agency = add != nullptr ? now.FindAgency(add->agency)
                                       : removed      ? removed->agency
                                                      : nullptr;
  const bool adds_learner = add != nullptr && add->node.kind == ledger::NodeKind::kLearner;
  if (agency == nullptr || agency->lookup.keys.empty()) return "";
  if (adds_learner && std::ranges::any_of(agency->nodes, &ledger::Node::IsMember)) {
    return fmt::format(
        "This learner answers look-ups and passport checks in the records of {0} only if it has the "
        "lookup.seed of {0}. symbolon network add-node --learner --seed gives it one",
        agency->id);
  }
  return fmt::format(
      "Look-ups and passport checks in the records of {0} need a node of {0} that has its lookup.seed. "
      "symbolon network replace-node carries it over",
      agency->id);
}

std::vector<std::string> CostsOfTolerance(const ledger::Registry& now, size_t liars) {
  const size_t voters = now.voters().size();
  if (voters <= 3 * liars) return {};
  const auto may_fail = [voters](size_t f) { return ToleranceOf(voters, f).failed; };
  const bool withstands_each_state = !FindDominantCountry(now, liars);
  const std::string lying = withstands_each_state
                                ? fmt::format(", and {} of those may lie instead (now {})", liars, now.liars)
                                : "";
  std::vector<std::string> costs = {fmt::format(
      "Afterwards {} of the {} voters may be down (now {}){}. The network must keep at least {} voters",
      may_fail(liars), voters, may_fail(now.liars), lying, 3 * liars + 1)};
  if (voters == 3 * liars + 1) {
    costs.push_back(
        fmt::format("Nobody can leave a network of {} voters until another has joined, and a state that "
                    "switches off keeps its seat. "
                    "{} voters are recommended",
                    voters, voters + 2));
  }
  if (now.liars > 0) return costs;
  costs.push_back(
      fmt::format("{}This cannot be undone. Each receipt takes one more round trip between the nodes",
                  withstands_each_state ? "One liar can then neither halt nor fork the network. " : ""));
  return costs;
}

std::vector<std::string> WarningsOf(const Membership& now, const Action& action) {
  std::vector<std::string> warnings;
  for (const std::string& agency : AgenciesLosingTheirVote(now, action)) {
    warnings.push_back(fmt::format(
        "{} will have no vote afterwards, until the stewards add or promote a node for it", agency));
  }
  const char* const when = std::holds_alternative<ledger::ChangePolicy>(action) ? "instead" : "first";
  const Membership then = After(now, action);
  warnings.push_back(WarnOfLostKeys(*now.registry, *then.registry, when));
  warnings.push_back(WarnOfMinority(*then.registry));
  warnings.push_back(WarnOfTooFewVoters(*now.registry, *then.registry));
  warnings.push_back(WarnOfDominantCountry(*now.registry, *then.registry));
  if (const size_t voters = then.registry->voters().size(); voters > now.registry->voters().size())
    warnings.push_back(WarningOfManyVoters(voters));
  WarnOfNamedClients(*now.registry, action, warnings);
  warnings.push_back(WarningOfLookups(*now.registry, action));
  if (const auto* const change = std::get_if<ledger::ChangeTolerance>(&action))
    std::ranges::move(CostsOfTolerance(*now.registry, change->liars), std::back_inserter(warnings));
  std::erase(warnings, "");
  return warnings;
}

std::string WhyNot(const Membership& now, const Action& action, Verdict verdict) {
  const std::string sentence(ledger::VerdictSentence(verdict));
  if (const auto* const leaving = std::get_if<ledger::RemoveAgency>(&action);
      leaving != nullptr && verdict == Verdict::kAgencyHasNodes) {
    const auto nodes = now.registry->members();
    const auto own =
        std::ranges::find_if(nodes, [&](const auto& n) { return n.agency->id == leaving->agency; });
    return fmt::format("{} symbolon member propose remove {}", sentence, own->node->name);
  }
  if (verdict != Verdict::kRegistryNotWellFormed && verdict != Verdict::kTooFewVoters) return sentence;
  const Membership then = After(now, action);
  if (verdict == Verdict::kTooFewVoters) {
    return fmt::format("{} It would have {} of {}: add a voter first.", sentence,
                       then.registry->voters().size(), 3 * then.registry->liars + 1);
  }
  const size_t stewards = then.registry->stewards.size();
  if (stewards > 0 && stewards < then.registry->steward_threshold) {
    const bool is_policy = std::holds_alternative<ledger::ChangePolicy>(action);
    return fmt::format("Only {} steward{} would remain, and {} must sign. {}", stewards,
                       stewards == 1 ? "" : "s", then.registry->steward_threshold,
                       is_policy ? std::string("Choose a lower --threshold")
                                 : "Lower the threshold first: " + LowerThreshold(stewards));
  }
  return std::string(ledger::CheckRegistry(*then.registry).message());
}

}  // namespace symbolon
