#include "tests/bench/symbolon_network.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>

#include "base/status_macros.h"
#include "client/governance/founder.h"
#include "client/governance/proposal_file.h"
#include "client/governance/submit.h"
#include "client/nodes/connect.h"
#include "files/atomic_file.h"
#include "ledger/members/genesis.h"
#include "provision/init.h"
#include "provision/node_folder.h"
#include "provision/plan.h"
#include "provision/process.h"
#include "provision/up.h"
#include "storage/store.h"
#include "tests/bench/ports.h"
#include "tests/bench/program.h"
#include "tests/bench/sites.h"

namespace symbolon::bench {
namespace {

constexpr int kTimeoutMs = 60000;
constexpr size_t kMaxGenesisBytes = 4 << 20;

std::string Plan(const std::vector<std::string>& agencies, const std::string& type, const Sites* sites) {
  // The stages that measure f = 1 make that decision themselves.
  std::string plan = "origin = \"bench.symbolon.example\"\ntolerance = 0\n";
  for (size_t i = 0; i < agencies.size(); ++i) {
    plan += fmt::format(
        "[[agency]]\nid = \"{0}\"\nname = \"{0}\"\nissues = [\"{1}\"]\n"
        "clients = [\"registrar\", \"verifier\", \"auditor\", \"operator\"]\n",
        agencies[i], type);
    if (sites != nullptr) plan += fmt::format("address = \"{}:4100\"\n", Sites::Host(i));
  }
  return plan;
}

uint64_t NowMs() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
}

}  // namespace

absl::StatusOr<std::unique_ptr<SymbolonNetwork>> SymbolonNetwork::Start(
    const Path& folder, int issuers, const std::vector<std::string>& agencies, const std::string& type,
    const Sites* sites) {
  std::unique_ptr<SymbolonNetwork> network(new SymbolonNetwork(folder));
  RETURN_IF_ERROR(network->Create(issuers, Plan(agencies, type, sites)));
  for (size_t i = 0; sites != nullptr && i < agencies.size(); ++i) {
    RETURN_IF_ERROR(sites->At(i, [&] { return cli::StartNode(folder, agencies[i]); }));
  }
  RETURN_IF_ERROR(cli::NetworkUp(folder).status());
  return network;
}

absl::StatusOr<std::unique_ptr<SymbolonNetwork>> SymbolonNetwork::StartRecommended(const Path& folder,
                                                                                   int issuers) {
  ASSIGN_OR_RETURN(auto network, Start(folder, issuers, {"BGD-ORG", "PHL-PSA", "THA-DOPA", "VNM-XNC"}));
  RETURN_IF_ERROR(network->DecideOnOneLiar());
  return network;
}

absl::StatusOr<std::unique_ptr<SymbolonNetwork>> SymbolonNetwork::StartWithGuest(const Path& folder,
                                                                                 int issuers,
                                                                                 const std::string& voter,
                                                                                 const std::string& guest) {
  std::unique_ptr<SymbolonNetwork> network(new SymbolonNetwork(folder));
  network->guest_ = guest;
  RETURN_IF_ERROR(network->Create(issuers, Plan({voter, guest}, R"(birth", "death)", nullptr)));
  RETURN_IF_ERROR(cli::NetworkUp(folder).status());
  return network;
}

absl::Status SymbolonNetwork::DecideOnOneLiar() {
  ProposalFile proposal = FirstProposal(trust_->network(), 1);
  for (const std::string& agency : agencies_) {
    ASSIGN_OR_RETURN(const StewardFile steward,
                     ReadStewardFile(cli::StewardDir(folder_, agency) / "steward.toml"));
    RETURN_IF_ERROR(Sign(steward, trust_->membership(), proposal));
  }
  ASSIGN_OR_RETURN(const Bytes decision, AssembleDecision(proposal, trust_->membership()));
  ASSIGN_OR_RETURN(const auto client, Connect(agencies_.front(), "operator"));
  ASSIGN_OR_RETURN(const DecisionResult result,
                   SubmitDecision(*client, *trust_, decision, kTimeoutMs, NoNote));
  return result.carried_out ? absl::OkStatus() : absl::UnavailableError("f = 1 is not in force");
}

SymbolonNetwork::~SymbolonNetwork() {
  Stop().IgnoreError();
  std::error_code ignored;
  std::filesystem::remove_all(folder_, ignored);
}

absl::Status SymbolonNetwork::Stop() {
  return cli::NetworkDown(folder_);
}

absl::Status SymbolonNetwork::RestartWith(const std::string& programs, std::vector<std::string> environment) {
  RETURN_IF_ERROR(Stop());
  ASSIGN_OR_RETURN(const Path program, SymbolonIn(programs));
  std::vector<std::string> words = std::move(environment);
  words.insert(words.begin(), "/usr/bin/env");
  words.insert(words.end(), {program, "network", "up", folder_});
  return RunToItsEnd(words, folder_ / "up.log");
}

absl::Status SymbolonNetwork::Create(int issuers, const std::string& plan_text) {
  ASSIGN_OR_RETURN(const cli::NetworkPlan plan, cli::ParseNetworkPlan(plan_text, "network.toml"));
  RETURN_IF_ERROR(cli::InitNetwork(plan, plan_text, folder_, NowMs()));
  RETURN_IF_ERROR(AddIssuers(issuers));
  ASSIGN_OR_RETURN(agencies_, cli::AgenciesOf(folder_));
  return guest_.empty() ? OpenWebPorts() : absl::OkStatus();
}

absl::Status SymbolonNetwork::OpenWebPorts() {
  const std::vector<int> ports = FreePorts(static_cast<int>(agencies_.size()));
  if (ports.empty()) return absl::UnavailableError("no ports are free");
  for (size_t i = 0; i < agencies_.size(); ++i) {
    web_addresses_[agencies_[i]] = fmt::format("127.0.0.1:{}", ports[i]);
    std::ofstream(cli::NodeConfig(folder_, agencies_[i]), std::ios::app)
        << fmt::format("\n[http]\nlisten = \"{}\"\n", web_addresses_[agencies_[i]]);
  }
  return absl::OkStatus();
}

// More batch keys than `network init` makes: another genesis, and so another network id, for which the stores
// are made anew.
absl::Status SymbolonNetwork::AddIssuers(int issuers) {
  const std::string file = cli::GenesisFile(folder_).string();
  ASSIGN_OR_RETURN(Bytes bytes, files::ReadWholeFile(file, kMaxGenesisBytes));
  ASSIGN_OR_RETURN(ledger::Genesis genesis, ledger::DecodeGenesis(bytes));
  std::vector<ledger::Agency>& agencies = genesis.registry.agencies;
  const auto guest = std::ranges::find(agencies, guest_, &ledger::Agency::id);
  if (guest != agencies.end()) guest->nodes.clear();
  for (int i = 0; i < issuers; ++i) {
    ledger::Agency& agency = guest != agencies.end() ? *guest : agencies[i % agencies.size()];
    Issuer issuer;
    issuer.agency = agency.id;
    issuer.key_id = agency.batch_keys.back().id + 1;
    issuer.key = std::make_unique<SigningKey>(SigningKey::Generate());
    agency.batch_keys.push_back({.id = issuer.key_id, .key = issuer.key->public_key()});
    issuers_.push_back(std::move(issuer));
  }
  ASSIGN_OR_RETURN(bytes, ledger::EncodeGenesis(genesis));
  RETURN_IF_ERROR(files::WriteFileAtomically(file, bytes));
  ASSIGN_OR_RETURN(ledger::Trust trust, ledger::Trust::FromGenesis(bytes));
  trust_ = std::make_unique<ledger::Trust>(std::move(trust));
  for (const ledger::Agency& agency : agencies) {
    RETURN_IF_ERROR(files::WriteFileAtomically(cli::GenesisFile(cli::StewardDir(folder_, agency.id)), bytes));
    if (agency.nodes.empty()) continue;
    storage::Options options;
    options.dir = DataFolder(agency.id);
    options.create_if_missing = true;
    std::filesystem::remove_all(options.dir);
    ASSIGN_OR_RETURN(const auto store,
                     storage::Store::Open(options, {trust_->network(), agency.nodes.front().number}));
    RETURN_IF_ERROR(store->Close());
  }
  return absl::OkStatus();
}

absl::StatusOr<std::unique_ptr<api::Client>> SymbolonNetwork::Connect(const std::string& agency,
                                                                      const std::string& role) const {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(cli::Profile(folder_, agency, role).string()));
  if (agency == guest_) return cli::ConnectToNode(profile, FoundingNodeName(agencies_.front()), kTimeoutMs);
  return ConnectTo(profile, "", kTimeoutMs);
}

absl::StatusOr<std::string> SymbolonNetwork::Leader() const {
  return cli::WaitForLeader(folder_, agencies_, kTimeoutMs);
}

absl::StatusOr<uint64_t> SymbolonNetwork::Attestations(const std::string& agency) const {
  ASSIGN_OR_RETURN(const auto client, Connect(agency, "operator"));
  ASSIGN_OR_RETURN(const api::NodeState state, client->State());
  return state.attestation_count;
}

absl::StatusOr<uint64_t> SymbolonNetwork::Term() const {
  uint64_t term = 0;
  for (const std::string& agency : agencies_) {
    ASSIGN_OR_RETURN(const auto client, Connect(agency, "operator"));
    ASSIGN_OR_RETURN(const api::NodeState state, client->State());
    term = std::max(term, state.term);
  }
  return term;
}

absl::Status SymbolonNetwork::AwaitCaughtUp() const {
  ASSIGN_OR_RETURN(const std::string leader, Leader());
  ASSIGN_OR_RETURN(const auto client, Connect(leader, "operator"));
  ASSIGN_OR_RETURN(const api::NodeState state, client->State());
  for (const std::string& agency : agencies_) {
    RETURN_IF_ERROR(cli::WaitForApplied(folder_, agency, state.last_index, kTimeoutMs));
  }
  return absl::OkStatus();
}

absl::StatusOr<pid_t> SymbolonNetwork::Pid(const std::string& agency) const {
  const std::vector<pid_t> pids = cli::NodeProcesses(cli::NodeConfig(folder_, agency));
  if (pids.empty()) return absl::NotFoundError(agency + ": its node does not run");
  return pids.front();
}

absl::StatusOr<std::vector<pid_t>> SymbolonNetwork::Pids() const {
  std::vector<pid_t> pids;
  for (const std::string& agency : agencies_) {
    ASSIGN_OR_RETURN(const pid_t pid, Pid(agency));
    pids.push_back(pid);
  }
  return pids;
}

}  // namespace symbolon::bench
