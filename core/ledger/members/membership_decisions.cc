// What the stewards may decide, and what becomes of the registry by it; in the order of docs/specification/verdicts.md.

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "ledger/members/agency_decisions.h"
#include "ledger/members/membership.h"
#include "ledger/members/membership_digest.h"

namespace symbolon::ledger {
namespace {

constexpr size_t kMaxNodesOfAgency = 0xff;  // list8, removed ones included

const Member* FindMember(const Configuration& configuration, uint64_t number) {
  const auto& members = configuration.members;
  const auto it = std::find_if(members.begin(), members.end(),
                               [&](const Member& member) { return member.number == number; });
  return it == members.end() ? nullptr : &*it;
}

struct Signers {
  size_t now = 0;    // who decide now
  size_t then = 0;   // who are to decide from now on
  bool own = false;  // one of the agency that the decision is about
};

// The agency that renews its own keys. Empty: none, or the others must agree.
// Each renewal makes another version of the registry, for which no proposal of the others was made, and stays in all trust bundles.
// So one agency cannot go on for ever.
std::string_view RenewedBy(const Membership& now, const Action& action) {
  if (!IsOwnRenewal(*now.registry, action)) return {};
  const auto made = now.renewals.find(std::string(AgencyOfKeys(action)));
  return made == now.renewals.end() || made->second < kMaxRenewals ? AgencyOfKeys(action) : "";
}

Verdict AddSigner(const Registry& registry, const Decision& decision, const StewardSignature& signature,
                  SignatureMemo* memo, Signers& signers) {
  const Action& action = decision.proposal.action;
  const auto* const change = std::get_if<ChangePolicy>(&action);
  const Steward* steward = registry.FindSteward(signature.agency, signature.key_id);
  const Steward* next =
      change == nullptr ? nullptr : change->policy.FindSteward(signature.agency, signature.key_id);
  if (steward == nullptr && next == nullptr) return Verdict::kUnknownSteward;
  const PublicKey& key = steward == nullptr ? next->key : steward->key;
  if (!VerifySignatureOnce(memo, key, decision.proposal_bytes, signature.signature)) {
    return Verdict::kBadStewardSignature;
  }
  if (steward != nullptr) ++signers.now;
  if (next != nullptr && next->key == key) ++signers.then;
  signers.own |= signature.agency == AgencyOfKeys(action);
  return Verdict::kAccepted;
}

// Whoever is to decide from now on signs, too: stewards who have lost their keys, or never had them, would lock everybody out.
SignatureCount CountMissing(const Membership& now, const Action& action, const Signers& signers) {
  const auto missing = [](size_t threshold, size_t signed_by) {
    const size_t needed = std::max<size_t>(threshold, 1);
    return needed > signed_by ? needed - signed_by : 0;
  };
  SignatureCount count;
  count.missing = missing(now.registry->steward_threshold, signers.now);
  count.renewed_by = RenewedBy(now, action);
  if (!count.renewed_by.empty()) {
    count.missing = signers.own || count.missing == 0 ? 0 : 1;
  }
  if (const auto* const change = std::get_if<ChangePolicy>(&action); change != nullptr) {
    count.missing_new = missing(change->policy.steward_threshold, signers.then);
  }
  return count;
}

Verdict JudgeSignatures(const Membership& now, const Decision& decision, SignatureMemo* memo) {
  const Action& action = decision.proposal.action;
  const size_t needed = RenewedBy(now, action).empty() ? now.registry->steward_threshold : 1;
  if (needed == 0 || decision.signatures.size() < needed) return Verdict::kTooFewStewards;
  Signers signers;
  for (const StewardSignature& signature : decision.signatures) {
    const Verdict verdict = AddSigner(*now.registry, decision, signature, memo, signers);
    if (verdict != Verdict::kAccepted) return verdict;
  }
  const SignatureCount count = CountMissing(now, action, signers);
  if (count.missing > 0) return Verdict::kTooFewStewards;
  return count.missing_new > 0 ? Verdict::kTooFewNewStewards : Verdict::kAccepted;
}

// Whether an agency has two votes in what is in force: its vote is passing from one node to another.
bool VoteIsPassing(const Configuration& in_force) {
  std::set<std::string_view> agencies;
  for (const Member& member : in_force.members) {
    if (member.kind == NodeKind::kVoter && !agencies.insert(member.agency).second) return true;
  }
  return false;
}

// Judges one action on a registry that has nothing under way.
struct Judge {
  const Registry& registry;

  Verdict operator()(const AddNode& add) const {
    const Agency* agency = registry.FindAgency(add.agency);
    if (agency == nullptr) return Verdict::kUnknownAgency;
    const Node& node = add.node;
    if (!CheckNode(node).ok()) return Verdict::kNodeNotWellFormed;
    if (registry.FindNode(node.number).has_value()) return Verdict::kNodeNumberUsed;
    if (registry.FindNodeByName(node.name).has_value()) return Verdict::kNodeNameUsed;
    const bool one_use = node.log_key != node.cosigning_key && node.log_key != node.tls_spki &&
                         node.cosigning_key != node.tls_spki;
    if (!one_use || HoldsKey(registry, node.tls_spki) || HoldsKey(registry, node.log_key) ||
        HoldsKey(registry, node.cosigning_key)) {
      return Verdict::kKeyUsed;
    }
    const bool full = agency->nodes.size() >= kMaxNodesOfAgency || registry.members().size() >= kMaxMembers;
    return full ? Verdict::kTooManyNodes : Verdict::kAccepted;
  }
  Verdict operator()(const ChangeKind& change) const {
    const Verdict verdict = JudgeMember(change.number);
    if (verdict != Verdict::kAccepted) return verdict;
    if (registry.FindNode(change.number)->node->kind == change.kind) return Verdict::kNothingToChange;
    return change.kind == NodeKind::kLearner ? JudgeLossOfVote(change.number) : Verdict::kAccepted;
  }
  Verdict operator()(const RemoveNode& remove) const {
    const Verdict verdict = JudgeMember(remove.number);
    return verdict == Verdict::kAccepted ? JudgeLossOfVote(remove.number) : verdict;
  }
  Verdict operator()(const ChangeAddress& change) const {
    const Verdict verdict = JudgeMember(change.number);
    if (verdict != Verdict::kAccepted) return verdict;
    if (!IsHostPort(change.address)) return Verdict::kNodeNotWellFormed;
    const bool same = registry.FindNode(change.number)->node->address == change.address;
    return same ? Verdict::kNothingToChange : Verdict::kAccepted;
  }
  Verdict operator()(const WithdrawChange&) const { return Verdict::kNoChangeUnderWay; }
  Verdict operator()(const ChangeAgency& change) const { return JudgeAgency(registry, change); }
  Verdict operator()(const RemoveAgency& remove) const { return JudgeAgency(registry, remove); }
  Verdict operator()(const ChangeLookup& change) const { return JudgeAgency(registry, change); }
  Verdict operator()(const ChangePolicy& change) const {
    Registry next = registry;
    static_cast<Policy&>(next) = change.policy;
    if (next == registry) return Verdict::kNothingToChange;
    return CheckRegistry(next).ok() ? Verdict::kAccepted : Verdict::kRegistryNotWellFormed;
  }
  Verdict operator()(const ChangeTolerance& change) const {
    if (change.liars == registry.liars) return Verdict::kNothingToChange;
    return registry.voters().size() > size_t{3} * change.liars ? Verdict::kAccepted : Verdict::kTooFewVoters;
  }

  Verdict JudgeMember(uint64_t number) const {
    const auto found = registry.FindNode(number);
    if (!found.has_value()) return Verdict::kUnknownNode;
    return found->node->IsMember() ? Verdict::kAccepted : Verdict::kNodeIsRemoved;
  }
  Verdict JudgeLossOfVote(uint64_t number) const {
    const auto voters = registry.voters();
    const bool votes = registry.FindNode(number)->node->kind == NodeKind::kVoter;
    if (votes && registry.liars > 0 && voters.size() - 1 <= size_t{3} * registry.liars)
      return Verdict::kTooFewVoters;
    const bool last = voters.size() == 1 && voters.front().node->number == number;
    return last ? Verdict::kLastVoter : Verdict::kAccepted;
  }
};

// Carries an action out on a registry. It was judged before: what it names is there.
struct Change {
  Registry& registry;
  const Configuration& in_force;
  uint64_t entry_index;

  void operator()(const AddNode& add) const {
    for (Agency& agency : registry.agencies) {
      if (agency.id != add.agency) continue;
      if (add.node.kind == NodeKind::kVoter) TakeVoteOf(agency);
      agency.nodes.push_back(add.node);
    }
    SortRegistry(registry);
  }
  void operator()(const ChangeKind& change) const {
    Edit(change.number, [&](Agency& agency, Node& node) {
      if (change.kind == NodeKind::kVoter) TakeVoteOf(agency);
      node.kind = change.kind;
    });
  }
  void operator()(const RemoveNode& remove) const {
    Edit(remove.number, [](Agency&, Node& node) { node.kind = NodeKind::kRemoved; });
  }
  void operator()(const ChangeAddress& change) const {
    Edit(change.number, [&](Agency&, Node& node) { node.address = change.address; });
  }
  void operator()(const ChangeTolerance& change) const { registry.liars = change.liars; }
  void operator()(const WithdrawChange&) const {
    registry.liars = in_force.liars;
    for (Agency& agency : registry.agencies) {
      for (Node& node : agency.nodes) {
        const Member* member = FindMember(in_force, node.number);
        node.kind = member == nullptr ? NodeKind::kRemoved : member->kind;
        if (member != nullptr) node.address = member->address;
      }
    }
  }

  void operator()(const ChangeAgency& change) const { Apply(change, entry_index, registry); }
  void operator()(const RemoveAgency& remove) const { Apply(remove, entry_index, registry); }
  void operator()(const ChangeLookup& change) const { Apply(change, entry_index, registry); }
  void operator()(const ChangePolicy& change) const { static_cast<Policy&>(registry) = change.policy; }

  template <typename F>
  void Edit(uint64_t number, F edit) const {
    for (Agency& agency : registry.agencies) {
      for (Node& node : agency.nodes) {
        if (node.number == number) edit(agency, node);
      }
    }
  }
  // An agency has one vote: a new voter takes it over.
  static void TakeVoteOf(Agency& agency) {
    for (Node& node : agency.nodes) {
      if (node.kind == NodeKind::kVoter) node.kind = NodeKind::kLearner;
    }
  }
};

}  // namespace

Verdict JudgeDecision(const Membership& now, const Decision& decision, SignatureMemo* memo) {
  const Proposal& proposal = decision.proposal;
  if (proposal.network != now.network) return Verdict::kWrongNetwork;
  if (proposal.registry_version != now.version) return Verdict::kOtherRegistryVersion;
  const Verdict verdict = JudgeSignatures(now, decision, memo);
  if (verdict != Verdict::kAccepted) return verdict;
  return JudgeAction(now, proposal.action);
}

SignatureCount CountSignatures(const Membership& now, const Decision& decision) {
  Signers signers;
  std::map<std::pair<std::string_view, uint32_t>, const StewardSignature*> good;
  for (const StewardSignature& signature : decision.signatures) {
    const std::pair<std::string_view, uint32_t> steward(signature.agency, signature.key_id);
    if (good.contains(steward)) continue;
    if (AddSigner(*now.registry, decision, signature, nullptr, signers) == Verdict::kAccepted)
      good[steward] = &signature;
  }
  SignatureCount count = CountMissing(now, decision.proposal.action, signers);
  for (const auto& [steward, signature] : good) count.good.push_back(*signature);
  return count;
}

Verdict JudgeAction(const Membership& now, const Action& action) {
  if (now.IsCarriedOut() || !IsAboutNodes(action)) return std::visit(Judge{*now.registry}, action);
  if (!std::holds_alternative<WithdrawChange>(action)) return Verdict::kChangeUnderWay;
  return VoteIsPassing(now.in_force) ? Verdict::kTooLateToWithdraw : Verdict::kAccepted;
}

Membership AfterDecision(const Membership& now, const Decision& decision, uint64_t entry_index,
                         const Digest& leaf_hash) {
  Membership next = now;
  auto registry = std::make_shared<Registry>(*now.registry);
  std::visit(Change{*registry, now.in_force, entry_index}, decision.proposal.action);
  next.registry = std::move(registry);
  next.version = now.version + 1;
  next.decided_at = entry_index;
  if (const std::string agency(RenewedBy(now, decision.proposal.action)); !agency.empty()) {
    ++next.renewals[agency];
  } else {
    next.renewals.clear();
  }
  AddToHistory(next, entry_index, leaf_hash);
  return next;
}

}  // namespace symbolon::ledger
