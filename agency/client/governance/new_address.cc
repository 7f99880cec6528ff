#include "client/governance/new_address.h"

#include <absl/strings/match.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <string>
#include <variant>
#include <vector>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/governance/founding.h"

namespace symbolon {
namespace {

// A new address takes effect at once, and only a further decision can take a wrong one back. A sole voter dials nobody.
absl::Status CheckQuorumWithout(api::Client& node, const ledger::Registry& registry,
                                const ledger::Node& moving) {
  const size_t voters = registry.voters().size();
  if (moving.kind != ledger::NodeKind::kVoter || voters == 1) return absl::OkStatus();
  ASSIGN_OR_RETURN(const api::NodeState state, node.State());
  std::vector<std::string> away;
  for (const api::PeerState& peer : state.peers) {
    if (peer.kind == "voter" && !peer.reachable && peer.number != moving.number) away.push_back(peer.name);
  }
  if (away.size() < ToleranceOf(voters, registry.liars).failed) return absl::OkStatus();
  const std::string way_out =
      away.empty() ? "Give it a successor at the new address instead: symbolon network replace-node --address"
                   : fmt::format("Bring back {} first", fmt::join(away, ", "));
  return WithReason(
      absl::FailedPreconditionError(fmt::format(
          "{} cannot move now: until it runs at its new address, the other voters would be no quorum. {}",
          moving.name, way_out)),
      "no_quorum");
}

}  // namespace

absl::Status CheckNewAddress(api::Client& node, const ledger::Membership& members,
                             const ledger::Action& action) {
  const auto* const change = std::get_if<ledger::ChangeAddress>(&action);
  const auto moving = change != nullptr ? members.registry->FindNode(change->number) : std::nullopt;
  // A decision that was made already may be submitted again.
  if (!moving || moving->node->address == change->address) return absl::OkStatus();
  for (const auto& other : members.registry->members()) {
    if (other.node != moving->node && absl::EqualsIgnoreCase(other.node->address, change->address))
      return WithReason(absl::FailedPreconditionError(
                            fmt::format("{} already has the address {}", other.node->name, change->address)),
                        "address_in_use");
  }
  return CheckQuorumWithout(node, *members.registry, *moving->node);
}

}  // namespace symbolon
