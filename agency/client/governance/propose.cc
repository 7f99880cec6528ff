#include "client/governance/propose.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "client/governance/consequences.h"
#include "client/governance/new_address.h"
#include "client/governance/proposal_file.h"
#include "client/nodes/connect.h"
#include "ledger/entries/action_words.h"

namespace symbolon {

absl::StatusOr<MembersNow> AskMembers(const std::string& profile_file, const Note& note) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file, note));
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile));
  ASSIGN_OR_RETURN(api::MembershipState state, FollowMembers(*client, trust));
  return MembersNow{profile_file, std::move(client), std::move(trust), std::move(state), note};
}

absl::StatusOr<Proposed> Propose(const MembersNow& now, ledger::Action action, const std::string& out) {
  const ledger::Membership& members = now.trust.membership();
  Proposed proposed{.says = ledger::DescribeChange(action, *members.registry)};
  ProposalFile file{
      ledger::EncodeProposal({members.network, members.version, action}), {}, now.trust.followed()};
  RETURN_IF_ERROR(file.Decode().status());
  const ledger::Verdict verdict = ledger::JudgeAction(members, action);
  if (verdict != ledger::Verdict::kAccepted && verdict != ledger::Verdict::kChangeUnderWay) {
    return absl::FailedPreconditionError(
        fmt::format("this cannot be decided: {}", WhyNot(members, action, verdict)));
  }
  RETURN_IF_ERROR(CheckNewAddress(now, action));
  // An agency has one vote.
  if (const auto* add = std::get_if<ledger::AddNode>(&action);
      add && add->node.kind == ledger::NodeKind::kVoter) {
    for (const auto& voter : members.registry->voters()) {
      if (voter.agency->id == add->agency) proposed.lose_vote.push_back(voter.node->name);
    }
  }
  proposed.warnings = WarningsOf(members, action);
  if (std::string warning = file.BundleWarning(); !warning.empty())
    proposed.warnings.push_back(std::move(warning));
  RETURN_IF_ERROR(WriteProposalFile(out, file));
  ASSIGN_OR_RETURN(const ledger::Proposal proposal, file.Decode());
  proposed.who_must_sign = WhoMustSign(CountSignatures(file, proposal, members));
  proposed.must_wait = verdict == ledger::Verdict::kChangeUnderWay;
  return proposed;
}

}  // namespace symbolon
