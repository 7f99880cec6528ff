#include "client/governance/new_address.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <netdb.h>

#include <algorithm>
#include <set>
#include <string>
#include <variant>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/governance/founding.h"
#include "client/nodes/connect.h"

namespace symbolon {
namespace {

// The address itself, and what its host resolves to here.
std::set<std::string> SpellingsOf(const std::string& address) {
  std::set<std::string> all = {absl::AsciiStrToLower(address)};
  const size_t colon = address.rfind(':');
  const std::string host = address.starts_with('[') ? address.substr(1, colon - 2) : address.substr(0, colon);
  addrinfo hints{};
  hints.ai_flags = AI_V4MAPPED | AI_ALL;
  hints.ai_family = AF_INET6;
  addrinfo* found = nullptr;
  if (getaddrinfo(host.c_str(), address.substr(colon + 1).c_str(), &hints, &found) != 0) return all;
  for (const addrinfo* one = found; one != nullptr; one = one->ai_next)
    all.emplace(reinterpret_cast<const char*>(one->ai_addr), one->ai_addrlen);
  freeaddrinfo(found);
  return all;
}

// A node misses a frozen peer only after a while, so each voter is also asked itself.
absl::StatusOr<std::set<std::string>> VotersAway(const MembersNow& now) {
  constexpr int kAnswerWithinMs = 5000;
  std::set<std::string> away;
  ASSIGN_OR_RETURN(const api::NodeState state, now.client->State());
  for (const api::PeerState& peer : state.peers) {
    if (peer.kind == "voter" && !peer.reachable) away.insert(peer.name);
  }
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(now.profile));
  for (const NodeHead& head : AskAllNodes(profile, now.trust, kAnswerWithinMs)) {
    if (head.node.kind == ledger::NodeKind::kVoter && !head.status.ok()) away.insert(head.node.name);
  }
  return away;
}

// A new address takes effect at once, and only a further decision can take a wrong one back. A sole voter dials nobody.
absl::Status CheckQuorumWithout(const MembersNow& now, const ledger::Node& moving) {
  const ledger::Registry& registry = now.trust.registry();
  const size_t voters = registry.voters().size();
  if (moving.kind != ledger::NodeKind::kVoter || voters == 1) return absl::OkStatus();
  ASSIGN_OR_RETURN(std::set<std::string> away, VotersAway(now));
  away.erase(moving.name);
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

absl::Status CheckNewAddress(const MembersNow& now, const ledger::Action& action) {
  const ledger::Registry& registry = now.trust.registry();
  const auto* const change = std::get_if<ledger::ChangeAddress>(&action);
  const auto moving = change != nullptr ? registry.FindNode(change->number) : std::nullopt;
  // A decision that was made already may be submitted again.
  if (!moving || moving->node->address == change->address) return absl::OkStatus();
  const std::set<std::string> wanted = SpellingsOf(change->address);
  const auto is_wanted = [&](const std::string& one) { return wanted.contains(one); };
  for (const auto& other : registry.members()) {
    if (other.node != moving->node && std::ranges::any_of(SpellingsOf(other.node->address), is_wanted))
      return WithReason(absl::FailedPreconditionError(
                            fmt::format("{} already has the address {}", other.node->name, change->address)),
                        "address_in_use");
  }
  return CheckQuorumWithout(now, *moving->node);
}

}  // namespace symbolon
