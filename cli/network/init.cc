#include "cli/network/init.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "cli/network/agency_folder.h"
#include "cli/network/free_ports.h"
#include "cli/network/node_folder.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "files/seed_file.h"
#include "ledger/members/genesis.h"

namespace symbolon::cli {
namespace {

absl::Status WriteText(const Path& path, ByteView text) {
  return files::WriteFileAtomically(path.string(), text);
}

// The registrar makes tags with it, and the node answers desks. Nobody may ask before the agency says so (symbolon member
// lookup-keys).
absl::Status MakeLookupSeed(const Path& network, const std::string& agency) {
  std::vector<Secret<32>> seeds;
  seeds.push_back(Secret<32>::Random());
  RETURN_IF_ERROR(files::WriteSeedFile(RoleDir(network, agency, "registrar") / "lookup.seed", seeds));
  return files::WriteSeedFile(NodeDir(network, agency) / "lookup.seed", seeds);
}

absl::StatusOr<AgencyFolder> MakeFounder(const AgencyPlan& plan, const Path& network, uint64_t node_number,
                                         FreePorts& ports, int64_t now_s, int days) {
  ASSIGN_OR_RETURN(const std::string address, ports.Resolve(plan.address));
  ASSIGN_OR_RETURN(AgencyFolder made, MakeAgencyFolder(network, plan, now_s, days));
  NodePlan node{plan.id, node_number, FoundingNodeName(plan.id), address, now_s, days, true};
  node.lookups = !made.agency.batch_keys.empty();
  ASSIGN_OR_RETURN(made.agency.nodes.emplace_back(),
                   MakeNodeFolder(NodeDir(network, plan.id), node, made.authority));
  if (node.lookups) RETURN_IF_ERROR(MakeLookupSeed(network, plan.id));
  return made;
}

}  // namespace

absl::Status InitNetwork(const NetworkPlan& plan, const std::string& plan_text, const Path& network,
                         uint64_t now_ms) {
  std::error_code error;
  if (std::filesystem::exists(network, error) && !std::filesystem::is_empty(network, error)) {
    return absl::AlreadyExistsError(
        fmt::format("{} is not empty: keys are never overwritten; name another folder", network.string()));
  }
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
    ASSIGN_OR_RETURN(AgencyFolder made,
                     MakeFounder(agency, network, ++node_number, ports, static_cast<int64_t>(now_ms / 1000),
                                 plan.certificate_days));
    genesis.registry.agencies.push_back(std::move(made.agency));
    genesis.registry.stewards.push_back(std::move(made.steward));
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
  // Last: a folder with a genesis is a complete network.
  return WriteText(GenesisFile(network), bytes);
}

}  // namespace symbolon::cli
