// symbolon member propose: what the stewards are asked to decide.

#include <fmt/format.h>

#include <memory>

#include "base/status_macros.h"
#include "cli/announce_proposal.h"
#include "cli/commands/command.h"
#include "client/governance/agency_change.h"
#include "client/governance/founder.h"
#include "client/nodes/connect.h"
#include "client/nodes/find_node.h"
#include "provision/node_folder.h"

namespace symbolon::cli {
namespace {

struct ProposeOptions {
  std::string profile = "client.toml";
  std::string out;
  std::string request;         // add-node, admit
  std::string kind = "voter";  // add-node
  std::string node;            // all others but withdraw
  std::string address;         // address
  AgencyChange agency;         // agency
  std::string leaving;         // remove-agency
  PolicyChange policy;         // policy
  bool as_learner = false;     // admit
  int liars = 1;               // tolerance
};

using MakeAction =
    std::function<absl::StatusOr<ledger::Action>(const ProposeOptions&, const ledger::Registry&)>;

absl::StatusOr<ExitCode> ProposeAs(const Console& console, const ProposeOptions& o, const MakeAction& make) {
  ASSIGN_OR_RETURN(const MembersNow now, AskMembers(o.profile, Remark));
  ASSIGN_OR_RETURN(ledger::Action action, make(o, now.trust.registry()));
  ASSIGN_OR_RETURN(const Json proposed, AnnounceProposal(console, now, std::move(action), o.out));
  console.Object(proposed);
  return kOk;
}

absl::StatusOr<ledger::Action> MakeAddNode(const ProposeOptions& o, const ledger::Registry&) {
  ASSIGN_OR_RETURN(ledger::AddNode add, ReadNodeRequest(o.request));
  RETURN_IF_ERROR(CheckNodeAddress(add.node.address));
  add.node.kind = o.kind == "voter" ? ledger::NodeKind::kVoter : ledger::NodeKind::kLearner;
  return add;
}

template <ledger::NodeKind kKind>
absl::StatusOr<ledger::Action> MakeChangeKind(const ProposeOptions& o, const ledger::Registry& registry) {
  ASSIGN_OR_RETURN(const auto ref, FindNode(registry, o.node));
  return ledger::ChangeKind{ref.node->number, kKind};
}

absl::StatusOr<ledger::Action> MakeRemove(const ProposeOptions& o, const ledger::Registry& registry) {
  ASSIGN_OR_RETURN(const auto ref, FindNode(registry, o.node));
  return ledger::RemoveNode{ref.node->number};
}

absl::StatusOr<ledger::Action> MakeAddress(const ProposeOptions& o, const ledger::Registry& registry) {
  ASSIGN_OR_RETURN(const auto ref, FindNode(registry, o.node));
  RETURN_IF_ERROR(CheckNodeAddress(o.address));
  return ledger::ChangeAddress{ref.node->number, o.address};
}

absl::StatusOr<ledger::Action> MakeWithdraw(const ProposeOptions&, const ledger::Registry&) {
  return ledger::WithdrawChange{};
}

absl::StatusOr<ledger::Action> MakeTolerance(const ProposeOptions& o, const ledger::Registry&) {
  return ledger::ChangeTolerance{static_cast<uint8_t>(o.liars)};
}

absl::StatusOr<ledger::Action> ProposeAgency(const ProposeOptions& o, const ledger::Registry& registry) {
  return MakeAgencyChange(o.agency, registry);
}

absl::StatusOr<ledger::Action> MakeRemoveAgency(const ProposeOptions& o, const ledger::Registry&) {
  return ledger::RemoveAgency{o.leaving};
}

absl::StatusOr<ledger::Action> MakePolicy(const ProposeOptions& o, const ledger::Registry& registry) {
  return MakePolicyChange(o.policy, registry);
}

void AddProposalFiles(CLI::App* command, ProposeOptions& o) {
  command
      ->add_option("--profile", o.profile, "Client profile of any role, for reading the current membership")
      ->capture_default_str();
  command->add_option("--out", o.out, "File to write the proposal to")->required();
}

// One way of proposing; what it takes beside profile and file is added by the caller.
CLI::App* AddProposal(CLI::App* propose, Context& context, const char* name, const char* help,
                      const std::shared_ptr<ProposeOptions>& o, MakeAction make) {
  CLI::App* command = propose->add_subcommand(name, help);
  AddProposalFiles(command, *o);
  OnRun(command, context,
        [o, make = std::move(make)](const Console& console) { return ProposeAs(console, *o, make); });
  return command;
}

void AddNodeProposals(CLI::App* propose, Context& context, const std::shared_ptr<ProposeOptions>& o) {
  CLI::App* add = AddProposal(propose, context, "add-node", "Admit a new node", o, MakeAddNode);
  add->add_option("--request", o->request, "request.json of the node (symbolon network add-node)")
      ->required();
  add->add_option("--kind", o->kind, "voter (takes over its agency's vote) or learner")
      ->check(CLI::IsMember({"voter", "learner"}))
      ->capture_default_str();
  const auto of_a_node = [&](const char* name, const char* help, MakeAction make) {
    CLI::App* command = AddProposal(propose, context, name, help, o, std::move(make));
    command->add_option("NODE", o->node, "Node number or name")->required();
    return command;
  };
  of_a_node("promote", "Make a learner its agency's voter", MakeChangeKind<ledger::NodeKind::kVoter>);
  of_a_node("demote", "Make a voter a learner", MakeChangeKind<ledger::NodeKind::kLearner>);
  of_a_node("remove", "Remove a node permanently", MakeRemove);
  of_a_node("address", "Change a node's address", MakeAddress)
      ->add_option("ADDRESS", o->address, "host:port")
      ->required();
  AddProposal(propose, context, "withdraw", "Abandon the remaining steps of the last decision", o,
              MakeWithdraw);
  AddProposal(propose, context, "tolerance", "Set how many lying voters the network withstands", o,
              MakeTolerance)
      ->add_option("LIARS", o->liars, "1 needs four voters, and 2 needs seven. There is no way back to 0")
      ->required()
      ->check(CLI::Range(1, static_cast<int>(ledger::kMaxMembers - 1) / 3));
}

void AddAdmission(CLI::App* propose, Context& context, const std::shared_ptr<ProposeOptions>& o) {
  CLI::App* admit = propose->add_subcommand(
      "admit", "Admit a new state with its steward and its node, in one signing round");
  admit->add_option("FILE", o->request, "Its .founder file (symbolon network prepare)")->required();
  admit
      ->add_option("--threshold", o->policy.threshold,
                   "How many stewards must sign afterwards (default: as now, but at least a majority)")
      ->check(CLI::Range(1, 255));
  admit->add_flag("--learner", o->as_learner, "Its node gets no vote; the state has all other rights");
  AddProposalFiles(admit, *o);
  OnRun(admit, context, [o](const Console& console) -> absl::StatusOr<ExitCode> {
    ASSIGN_OR_RETURN(
        const Json proposed,
        AnnounceAdmission(console, o->request, o->profile, static_cast<size_t>(o->policy.threshold),
                          o->as_learner ? ledger::NodeKind::kLearner : ledger::NodeKind::kVoter, o->out));
    console.Object(proposed);
    return kOk;
  });
}

void AddAgencyProposals(CLI::App* propose, Context& context, const std::shared_ptr<ProposeOptions>& o) {
  CLI::App* agency =
      AddProposal(propose, context, "agency", "Admit an agency, or change one", o, ProposeAgency);
  AgencyChange& change = o->agency;
  agency->add_option("ID", change.id, "Agency id, such as THA-DOPA")->required();
  auto* const request = agency->add_option("--request", change.request,
                                           "Admit it: its request.json (symbolon network add-agency)");
  auto* const changes = agency->add_option_group("Changes");
  auto* const suspend =
      changes->add_flag("--suspend", change.suspend, "Stop it from issuing until it is reinstated");
  changes->add_flag("--reinstate", change.reinstate, "Let it issue again")->excludes(suspend);
  changes->add_option("--name", change.name, "Its new name");
  changes->add_option("--issues", change.issues, "All record types that it may issue: birth,death")
      ->delimiter(',')
      ->allow_extra_args(false);
  changes->add_option("--authority", change.authority, "New CA certificate for its nodes and clients");
  changes->add_option("--add-client", change.add_clients, "ROLE=tls.crt: authorise this client key")
      ->allow_extra_args(false);
  changes
      ->add_option("--remove-client", change.remove_clients,
                   "Revoke a client: its tls.crt, or a prefix of its key digest (symbolon member list)")
      ->allow_extra_args(false);
  changes->excludes(request);

  AddProposal(propose, context, "remove-agency", "Remove an agency; its attestations stay valid", o,
              MakeRemoveAgency)
      ->add_option("ID", o->leaving, "Agency id, such as THA-DOPA")
      ->required();

  CLI::App* policy =
      AddProposal(propose, context, "policy", "Change the stewards or their threshold", o, MakePolicy);
  policy->add_option("--threshold", o->policy.threshold, "How many stewards must sign")
      ->check(CLI::Range(1, 255));
  policy->add_option("--add-steward", o->policy.add_stewards, "steward.json of the new steward")
      ->allow_extra_args(false);
  policy->add_option("--remove-steward", o->policy.remove_stewards, "Agency and key, such as THA-DOPA/1")
      ->allow_extra_args(false);
  policy
      ->add_option("--agencies-renew-keys", o->policy.agencies_renew_keys,
                   "Whether an agency may rotate its own keys alone")
      ->check(CLI::IsMember({"yes", "no"}));
}

}  // namespace

void AddPropose(CLI::App& member, Context& context) {
  CLI::App* propose = member.add_subcommand("propose", "Write a proposal for the stewards to sign");
  propose->require_subcommand(1);
  auto o = std::make_shared<ProposeOptions>();
  AddAdmission(propose, context, o);
  AddNodeProposals(propose, context, o);
  AddAgencyProposals(propose, context, o);
}

}  // namespace symbolon::cli
