#include "client/governance/submit.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <variant>
#include <vector>

#include "base/status_macros.h"
#include "client/nodes/patience.h"
#include "client/nodes/receipt_check.h"
#include "client/profile/profile.h"
#include "ledger/proofs/receipt.h"

namespace symbolon {
namespace {

absl::StatusOr<api::Submitted> Submit(api::Client& client, const Bytes& decision, int timeout_ms) {
  Patience patience(timeout_ms);
  while (true) {
    absl::StatusOr<api::Submitted> answer = client.SubmitDecision(decision);
    const bool may_pass = !answer.ok() && MayPass(answer.status()) && !absl::IsOutOfRange(answer.status());
    if (!may_pass || !patience.Wait()) return answer;
  }
}

// Empty also when the node does not say.
std::string VotersThatDelayNewRules(api::Client& client) {
  const auto state = client.State();
  if (!state.ok() || state->rules > ledger::kLastRulesThatBeginByThemselves) return "";
  std::vector<std::string> voters;
  for (const api::PeerState& peer : state->peers) {
    if (peer.kind != "voter" || (peer.reachable && !peer.outdated)) continue;
    voters.push_back(peer.name + (peer.reachable ? " (needs a newer version)" : " (cannot be reached)"));
  }
  return fmt::format("{}", fmt::join(voters, ", "));
}

// The leader would refuse, but its answer passes for an outage of every node that is asked.
absl::Status WaitForAllVoters(api::Client& client, int timeout_ms,
                              const std::function<void(const std::string&)>& on_wait) {
  Patience patience(timeout_ms);
  std::string told;
  while (true) {
    const std::string voters = VotersThatDelayNewRules(client);
    if (voters.empty()) return absl::OkStatus();
    if (voters != told) on_wait(told = voters);
    if (!patience.Wait())
      return absl::UnavailableError(
          fmt::format("nothing was decided: this decision needs every voter, also {}", voters));
  }
}

}  // namespace

absl::StatusOr<DecisionResult> SubmitDecision(api::Client& client, ledger::Trust& trust,
                                              const Bytes& decision, int timeout_ms,
                                              const std::function<void(const std::string&)>& on_wait) {
  const auto decoded = ledger::DecodeDecision(decision);
  if (decoded.ok() && std::holds_alternative<ledger::ChangeTolerance>(decoded->proposal.action))
    RETURN_IF_ERROR(WaitForAllVoters(client, timeout_ms, on_wait));
  ASSIGN_OR_RETURN(const api::Submitted submitted, Submit(client, decision, timeout_ms));
  DecisionResult result;
  const auto followed = FollowMembers(client, trust);
  result.shut_out = absl::IsPermissionDenied(followed.status());  // it has just given up its own key
  if (!result.shut_out) RETURN_IF_ERROR(followed.status());
  api::MembershipState state = followed.value_or(api::MembershipState());
  ASSIGN_OR_RETURN(const ledger::EntryHeader entry, CheckReceipt(submitted, decision, client, trust));
  result.entry_index = entry.index;
  result.existing = submitted.existing;
  const bool takes_effect_at_once = decoded.ok() && !ledger::IsAboutNodes(decoded->proposal.action);
  Patience patience(timeout_ms);
  std::string told;
  while (true) {
    const ledger::Membership& now = trust.membership();
    result.registry_version = now.version;
    // Overtaken by a later decision, it was carried out, or withdrawn before.
    result.carried_out = takes_effect_at_once || now.decided_at > entry.index || now.IsCarriedOut();
    result.waits_for = state.waits_for;
    if (result.carried_out) return result;
    if (!state.waits_for.empty() && state.waits_for != told) on_wait(told = state.waits_for);
    if (!patience.Wait()) return result;
    auto next = FollowMembers(client, trust);
    if (next.ok()) {
      state = *std::move(next);
    } else if (!MayPass(next.status())) {
      return next.status();
    }
  }
}

}  // namespace symbolon
