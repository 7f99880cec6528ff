#include "client/governance/show.h"

#include <algorithm>
#include <set>

#include "base/status_macros.h"
#include "client/governance/action_parts.h"
#include "client/governance/consequences.h"
#include "ledger/entries/action_words.h"

namespace symbolon {
namespace {

// The parts of an action, for whoever has words of their own for it.
struct ActionParts {
  const ledger::Registry& registry;

  Json Of(const char* kind, uint64_t number) const {
    const auto node = registry.FindNode(number);
    return {{"kind", kind},
            {"node", node ? node->node->name : std::to_string(number)},
            {"agency", node ? node->agency->id : ""}};
  }
  Json operator()(const ledger::AddNode& add) const {
    return {{"kind", add.node.kind == ledger::NodeKind::kVoter ? "add_voter" : "add_learner"},
            {"node", add.node.name},
            {"agency", add.agency},
            {"address", add.node.address}};
  }
  Json operator()(const ledger::ChangeKind& change) const {
    return Of(change.kind == ledger::NodeKind::kVoter ? "promote" : "demote", change.number);
  }
  Json operator()(const ledger::RemoveNode& remove) const { return Of("remove", remove.number); }
  Json operator()(const ledger::WithdrawChange&) const { return {{"kind", "withdraw"}}; }
  Json operator()(const ledger::ChangeAddress& change) const {
    Json parts = Of("address", change.number);
    parts["address"] = change.address;
    return parts;
  }
  Json operator()(const ledger::ChangeAgency& change) const {
    const ledger::Agency& next = change.agency;
    const ledger::Agency* const now = registry.FindAgency(next.id);
    const bool joins = now == nullptr || now->standing == ledger::Standing::kFormer;
    const char* const kind = joins                                           ? "admit_agency"
                             : now->standing == next.standing                ? "change_agency"
                             : next.standing == ledger::Standing::kSuspended ? "suspend_agency"
                                                                             : "reinstate_agency";
    return {{"kind", kind},
            {"agency", next.id},
            {"name", next.display_name},
            {"details", ledger::DescribeChange(change, registry)}};
  }
  Json operator()(const ledger::RemoveAgency& remove) const {
    return {{"kind", "remove_agency"}, {"agency", remove.agency}};
  }
  Json operator()(const ledger::ChangePolicy& change) const {
    return {{"kind", "policy"}, {"details", ledger::DescribeChange(change, registry)}};
  }
  Json operator()(const ledger::ChangeTolerance& change) const {
    return {{"kind", "tolerance"}, {"liars", change.liars}};
  }
  Json operator()(const ledger::ChangeLookup& change) const {
    return {{"kind", "lookup"}, {"agency", change.agency}, {"details", ledger::DescribeAction(change)}};
  }
};

ledger::Verdict Judge(const ledger::Proposal& proposal, const ledger::Membership& now) {
  using ledger::Verdict;
  return proposal.network != now.network            ? Verdict::kWrongNetwork
         : proposal.registry_version != now.version ? Verdict::kOtherRegistryVersion
                                                    : JudgeAction(now, proposal.action);
}

}  // namespace

Json PartsOfAction(const ledger::Action& action, const ledger::Registry& before) {
  return std::visit(ActionParts{before}, action);
}

absl::StatusOr<Json> DescribeProposal(const ProposalFile& file, const ledger::Membership& now,
                                      const ledger::Genesis& genesis) {
  ASSIGN_OR_RETURN(const ledger::Proposal proposal, file.Decode());
  ASSIGN_OR_RETURN(const ledger::Membership members, MembersFor(file, genesis));
  const ledger::SignatureCount count = CountSignatures(file, proposal, members);
  std::set<std::string> signed_by;
  for (const ledger::StewardSignature& signature : count.good) signed_by.insert(signature.agency);
  const ledger::Verdict verdict = Judge(proposal, now);
  const bool is_possible = verdict == ledger::Verdict::kAccepted;
  const bool comes_later = verdict == ledger::Verdict::kChangeUnderWay;
  using Words = std::vector<std::string>;
  Words warnings = is_possible || comes_later ? WarningsOf(now, proposal.action) : Words();
  if (std::string warning = file.BundleWarning(); !warning.empty()) warnings.push_back(std::move(warning));
  return Json{
      {"ok", true},
      {"says", ledger::DescribeChange(proposal.action, *members.registry)},
      {"action", PartsOfAction(proposal.action, *members.registry)},
      {"registry_version", proposal.registry_version},
      {"signed_by", signed_by},
      {"signatures", count.good.size()},
      {"stewards_needed", members.registry->steward_threshold},
      {"missing", std::max(count.missing, count.missing_new)},
      {"who_must_sign", WhoMustSign(count)},
      {"problem", is_possible ? "" : WhyNot(now, proposal.action, verdict)},
      {"agencies_losing_their_vote", is_possible ? AgenciesLosingTheirVote(now, proposal.action) : Words()},
      {"warnings", warnings}};
}

}  // namespace symbolon
