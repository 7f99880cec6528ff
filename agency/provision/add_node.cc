#include "provision/add_node.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "client/governance/founder.h"
#include "files/atomic_file.h"
#include "files/seed_file.h"
#include "ledger/members/genesis.h"
#include "provision/free_ports.h"
#include "provision/node_folder.h"
#include "provision/service.h"
#include "provision/tls_key.h"

namespace symbolon::cli {
namespace {

// Numbers and names that were given: the registry's, and those of nodes that this folder has added.
absl::StatusOr<std::vector<ledger::Node>> KnownNodes(const Path& network, const ledger::Registry& registry) {
  std::vector<ledger::Node> nodes;
  for (const auto& ref : registry.nodes()) nodes.push_back(*ref.node);
  for (const Path& request : NodeRequestsIn(network)) {
    ASSIGN_OR_RETURN(const ledger::AddNode added, ReadNodeRequest(request.string()));
    nodes.push_back(added.node);
  }
  return nodes;
}

uint64_t NextNumber(const std::vector<ledger::Node>& nodes) {
  uint64_t last = 0;
  for (const ledger::Node& node : nodes) last = std::max(last, node.number);
  return last + 1;
}

// THA-DOPA-2 behind THA-DOPA-1.
std::string NextName(const std::vector<ledger::Node>& nodes, const std::string& agency) {
  for (int i = 1;; ++i) {
    std::string name = fmt::format("{}-{}", agency, i);
    const bool used =
        std::any_of(nodes.begin(), nodes.end(), [&](const ledger::Node& node) { return node.name == name; });
    if (!used) return name;
  }
}

}  // namespace

absl::StatusOr<uint64_t> FreeNodeNumber(const Path& network, const std::string& agency,
                                        const ledger::Registry& members) {
  ASSIGN_OR_RETURN(const std::vector<ledger::Node> known, KnownNodes(network, members));
  uint64_t number = NextNumber(known);
  while (files::FileExists(AddedNodeDir(network, agency, number))) ++number;
  return number;
}

absl::StatusOr<NewNodeFolder> AddNodeFolder(const Path& network, const NewNode& wanted, int64_t now_s) {
  ASSIGN_OR_RETURN(const Bytes bytes, files::ReadWholeFile(GenesisFile(network).string(), kMaxGenesisBytes));
  ASSIGN_OR_RETURN(const ledger::Genesis genesis, ledger::DecodeGenesis(bytes));
  const ledger::Registry members = wanted.members.value_or(genesis.registry);
  if (members.FindAgency(wanted.agency) == nullptr &&
      !files::FileExists(AgencyRequestFile(network, wanted.agency).string())) {
    return absl::InvalidArgumentError(fmt::format("the network has no agency {}", wanted.agency));
  }
  ASSIGN_OR_RETURN(const std::vector<ledger::Node> known, KnownNodes(network, members));
  ASSIGN_OR_RETURN(const api::GeneratedAuthority authority, AuthorityOfAgency(network, wanted.agency));
  FreePorts ports;
  NodePlan plan;
  plan.agency = wanted.agency;
  plan.number = wanted.number == 0 ? NextNumber(known) : wanted.number;
  plan.name = wanted.name.empty() ? NextName(known, wanted.agency) : wanted.name;
  ASSIGN_OR_RETURN(plan.address, ports.Resolve(wanted.address));
  RETURN_IF_ERROR(CheckNodeAddress(plan.address));
  plan.now_s = now_s;
  plan.days = wanted.days;
  plan.token = wanted.token;
  plan.lookups = !wanted.seed.empty();
  plan.needs_proofs = members.liars > 0;
  ASSIGN_OR_RETURN(plan.authorities, AuthoritiesOfNode(authority.certificate, members));

  NewNodeFolder made{
      plan.number, plan.name, plan.address, AddedNodeDir(network, plan.agency, plan.number), {}};
  if (const Path proposal = ProposalFor(network, plan.agency, plan.name);
      files::FileExists(proposal.string())) {
    return absl::AlreadyExistsError(
        fmt::format("{} exists: the node {} was added before, perhaps on another machine. Hand that proposal "
                    "in first, or give "
                    "this node another --name and --number",
                    proposal.string(), plan.name));
  }
  Undo undo;
  if (wanted.service) {
    RETURN_IF_ERROR(CheckServiceIsFree());
    made.folder = kServiceDir;
    RETURN_IF_ERROR(BeginService(bytes, plan, undo));
  } else if (files::FileExists(made.folder.string())) {
    return absl::AlreadyExistsError(
        fmt::format("{} exists: keys are never overwritten; give another --number", made.folder.string()));
  }
  ledger::AddNode request{plan.agency, {}};
  ASSIGN_OR_RETURN(request.node, MakeNodeKeys(undo.WillMake(made.folder), plan, authority));
  RETURN_IF_ERROR(ledger::CheckNode(request.node));
  if (plan.lookups) {
    ASSIGN_OR_RETURN(const std::vector<Secret<32>> seeds, files::ReadSeedFile(wanted.seed));
    RETURN_IF_ERROR(files::WriteSeedFile(made.folder / "lookup.seed", seeds));
  }
  RETURN_IF_ERROR(WriteNodeConfig(made.folder, plan));
  RETURN_IF_ERROR(CreateStore(made.folder / plan.data, ledger::NetworkId(bytes), plan.number));
  if (wanted.service) RETURN_IF_ERROR(GiveToService());
  made.request = NodeRequest(made.folder);
  // Last: a folder with a request is complete.
  RETURN_IF_ERROR(WriteNodeRequest(made.request, request));
  undo.Keep();
  return made;
}

}  // namespace symbolon::cli
