#include "provision/init.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/governance/proposal_file.h"
#include "client/trust/training.h"
#include "files/atomic_file.h"
#include "ledger/members/genesis.h"
#include "provision/free_ports.h"
#include "provision/node_folder.h"
#include "provision/prepare.h"
#include "provision/undo.h"
#include "storage/place.h"

namespace symbolon::cli {
namespace {

absl::Status WriteText(const Path& path, ByteView text) {
  return files::WriteFileAtomically(path.string(), text);
}

absl::StatusOr<Founder> MakeTrainingFounder(AgencyPlan plan, const Path& network, uint64_t node_number,
                                            FreePorts& ports, uint64_t now_ms, int days) {
  ASSIGN_OR_RETURN(plan.address, ports.Resolve(plan.address));
  ASSIGN_OR_RETURN(Founder made, MakeFounderFolder(network, plan, now_ms, days));
  made.agency.nodes.front().number = node_number;
  if (!plan.votes) made.agency.nodes.front().kind = ledger::NodeKind::kLearner;
  NodePlan node{plan.id, node_number, made.node().name, plan.address};
  node.founding = true;
  node.lookups = !made.agency.batch_keys.empty();
  RETURN_IF_ERROR(WriteNodeConfig(NodeDir(network, plan.id), node));
  return made;
}

// A genesis has no field for it.
absl::Status SignFirstDecision(const Path& network, const ledger::Genesis& genesis, ByteView bytes,
                               uint8_t liars) {
  ProposalFile proposal = FirstProposal(ledger::NetworkId(bytes), liars);
  ASSIGN_OR_RETURN(const ledger::Membership members, MembersFor(proposal, genesis));
  for (const ledger::Agency& agency : genesis.registry.agencies) {
    ASSIGN_OR_RETURN(const StewardFile steward,
                     ReadStewardFile(StewardDir(network, agency.id) / "steward.toml"));
    RETURN_IF_ERROR(Sign(steward, members, proposal));
  }
  ASSIGN_OR_RETURN(const Bytes decision, AssembleDecision(proposal, members));
  for (const ledger::Agency& agency : genesis.registry.agencies)
    RETURN_IF_ERROR(WriteText(NodeData(network, agency.id) / storage::kFirstDecisionFile, decision));
  return WriteProposalFile(FirstDecisionFile(network), proposal);
}

}  // namespace

absl::Status InitNetwork(const NetworkPlan& plan, const std::string& plan_text, const Path& network,
                         uint64_t now_ms) {
  std::error_code error;
  if (std::filesystem::exists(network, error) && !std::filesystem::is_empty(network, error)) {
    return absl::AlreadyExistsError(fmt::format(
        "{} is not empty: keys are never overwritten; name another folder (--out)", network.string()));
  }
  if (const int needed = 3 * plan.tolerance + 1; plan.voters() < static_cast<size_t>(needed)) {
    return absl::InvalidArgumentError(
        fmt::format("a tolerance of {} needs {} agencies that vote, and the plan has {}", plan.tolerance,
                    needed, plan.voters()));
  }
  Undo undo;
  undo.WillFill(network);
  RETURN_IF_ERROR(files::CreateDirectories(network.string()));
  RETURN_IF_ERROR(WriteText(PlanFile(network), plan_text));

  ledger::Genesis genesis;
  genesis.origin = plan.origin;
  genesis.agreement = plan.agreement;
  genesis.created_ms = now_ms;
  genesis.registry.issue_time_granularity_s = plan.issue_time_granularity;
  FreePorts ports;
  uint64_t node_number = 0;
  for (const AgencyPlan& agency : plan.agencies) {
    ASSIGN_OR_RETURN(Founder made, MakeTrainingFounder(agency, network, ++node_number, ports, now_ms,
                                                       plan.certificate_days));
    genesis.registry.stewards.push_back(made.steward());
    genesis.registry.agencies.push_back(std::move(made.agency));
  }
  genesis.registry.steward_threshold = static_cast<uint8_t>(plan.steward_threshold);
  ledger::SortRegistry(genesis.registry);
  ASSIGN_OR_RETURN(Bytes bytes, ledger::EncodeGenesis(genesis));
  RETURN_IF_ERROR(WriteTrustFile(TrustFile(network).string(), bytes, {}, {}));
  for (const ledger::Agency& agency : genesis.registry.agencies) {
    RETURN_IF_ERROR(WriteText(GenesisFile(StewardDir(network, agency.id)), bytes));
    for (const ledger::Node& node : agency.nodes) {
      RETURN_IF_ERROR(CreateStore(NodeData(network, agency.id), ledger::NetworkId(bytes), node.number));
    }
  }
  if (plan.tolerance > 0)
    RETURN_IF_ERROR(SignFirstDecision(network, genesis, bytes, static_cast<uint8_t>(plan.tolerance)));
  RETURN_IF_ERROR(MarkAsTraining(GenesisFile(network).string(), bytes));
  // Last: a folder with a genesis is a complete network.
  RETURN_IF_ERROR(WriteText(GenesisFile(network), bytes));
  undo.Keep();
  return absl::OkStatus();
}

}  // namespace symbolon::cli
