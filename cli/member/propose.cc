#include "cli/member/propose.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "cli/member/consequences.h"
#include "cli/member/proposal_file.h"
#include "client/connect.h"
#include "ledger/entries/action_words.h"

namespace symbolon::cli {

absl::StatusOr<MembersNow> AskMembers(const std::string& profile_file) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file));
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile));
  ASSIGN_OR_RETURN(api::MembershipState state, FollowMembers(*client, trust));
  return MembersNow{profile_file, std::move(client), std::move(trust), std::move(state)};
}

absl::StatusOr<Json> Propose(const Console& console, const MembersNow& now, ledger::Action action,
                             const std::string& out) {
  const ledger::Membership& members = now.trust.membership();
  const std::string says = ledger::DescribeChange(action, *members.registry);
  ProposalFile file{
      ledger::EncodeProposal({members.network, members.version, action}), {}, now.trust.followed()};
  RETURN_IF_ERROR(file.Decode().status());
  const ledger::Verdict verdict = ledger::JudgeAction(members, action);
  if (verdict != ledger::Verdict::kAccepted && verdict != ledger::Verdict::kChangeUnderWay) {
    return absl::FailedPreconditionError(
        fmt::format("this cannot be decided: {}", WhyNot(members, action, verdict)));
  }
  // An agency has one vote.
  if (const auto* add = std::get_if<ledger::AddNode>(&action);
      add && add->node.kind == ledger::NodeKind::kVoter) {
    for (const auto& voter : members.registry->voters()) {
      if (voter.agency->id == add->agency)
        console.Note(fmt::format("{} gives its vote to it", voter.node->name));
    }
  }
  const std::vector<std::string> warnings = WarningsOf(members, action);
  RETURN_IF_ERROR(WriteProposalFile(out, file));
  ASSIGN_OR_RETURN(const ledger::Proposal proposal, file.Decode());
  const std::string who = WhoMustSign(CountSignatures(file, proposal, members));
  console.Good(fmt::format("proposal in {}: {}", out, says));
  for (const std::string& warning : warnings) console.Bad("warning: " + warning);
  if (verdict == ledger::Verdict::kChangeUnderWay) {
    console.Note("another change is under way: until it is carried out this one will be rejected");
  }
  console.Line(fmt::format("  next: {}: symbolon member sign {} --steward steward.toml", who, out));
  console.Line(fmt::format("  then: symbolon member submit {} --profile {}", out, now.profile));
  return Json{{"ok", true},
              {"proposal", out},
              {"says", says},
              {"warnings", warnings},
              {"registry_version", members.version},
              {"who_must_sign", who}};
}

}  // namespace symbolon::cli
