#include "provision/up.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <deque>
#include <fstream>
#include <map>
#include <optional>
#include <thread>

#include "base/status_macros.h"
#include "client/governance/founder.h"
#include "client/governance/proposal_file.h"
#include "client/governance/propose.h"
#include "client/governance/submit.h"
#include "client/json.h"
#include "client/nodes/connect.h"
#include "client/nodes/moved_node.h"
#include "client/nodes/patience.h"
#include "files/atomic_file.h"
#include "ledger/members/genesis.h"
#include "provision/node_folder.h"
#include "provision/process.h"
#include "storage/place.h"

namespace symbolon::cli {
namespace {

using Clock = std::chrono::steady_clock;
using NodeClients = std::map<Path, std::unique_ptr<api::Client>>;  // by the node's folder

constexpr int kStopGraceMs = 20000;
constexpr int kReadyTimeoutMs = 60000;
constexpr int kCallTimeoutMs = 2000;
// So long a node gets to reach the voters on other machines, before they count as not started.
constexpr auto kReachOthers = std::chrono::seconds(2);
// So long a final head is waited for. A network that gets none runs all the same, and its status says why.
constexpr auto kFirstHead = std::chrono::seconds(20);
constexpr auto kPoll = std::chrono::milliseconds(50);

NodeFolder FoundingNode(const Path& network, const std::string& agency) {
  return {agency, NodeDir(network, agency), FoundingNodeName(agency)};
}

std::vector<NodeFolder> FoundingNodes(const Path& network, const std::vector<std::string>& agencies) {
  std::vector<NodeFolder> nodes;
  for (const std::string& agency : agencies) nodes.push_back(FoundingNode(network, agency));
  return nodes;
}

absl::StatusOr<ClientProfile> OperatorOf(const NodeFolder& node) {
  return LoadProfile(Profile(node.dir.parent_path().parent_path(), node.agency, "operator"));
}

// What a node says of itself, as its own operator asks. `client` keeps the connection for as long as the node answers.
absl::StatusOr<api::NodeState> StateOf(const NodeFolder& node, std::unique_ptr<api::Client>& client) {
  if (!client) {
    ASSIGN_OR_RETURN(const ClientProfile profile, OperatorOf(node));
    ASSIGN_OR_RETURN(client, ConnectToNode(profile, node.node, kCallTimeoutMs));
  }
  absl::StatusOr<api::NodeState> state = client->State();
  if (!state.ok()) client.reset();
  return state;
}

// A node answers those whom the members have let in. Before they admit a new agency, and after one has left, its own node tells it
// nothing.
bool IsOfNoMember(const NodeFolder& node, const absl::Status& status) {
  const bool was_added = files::FileExists(NodeRequest(node.dir).string());
  return absl::IsPermissionDenied(status) || (was_added && absl::IsNotFound(status));
}

// A node that cannot start says why in the last line of its log. Earlier lines may be those of earlier starts.
absl::Status NodeHasEnded(const NodeFolder& node) {
  const Json last = ParseJson(LogTail(node.dir, 1));
  const bool has_reason = last.contains("reason") && last["reason"].is_string();
  return absl::UnavailableError(fmt::format(
      "the node of {} in {} has ended. Correct the cause, and repeat the command; other nodes keep running. "
      "Its log says: {}",
      node.agency, node.dir.string(), has_reason ? last["reason"].get<std::string>() : LogTail(node.dir, 3)));
}

// Calls `attempt` until it is OK, the time is over, or a node that should run has ended.
absl::Status Poll(const std::vector<NodeFolder>& nodes, int timeout_ms,
                  const std::function<absl::Status()>& attempt) {
  const auto deadline = Clock::now() + std::chrono::milliseconds(timeout_ms);
  std::map<Path, std::vector<pid_t>> processes;  // Finding them reads all of /proc.
  while (true) {
    const absl::Status status = attempt();
    if (status.ok()) return status;
    for (const NodeFolder& node : nodes) {
      std::vector<pid_t>& found = processes[node.dir];
      if (std::ranges::none_of(found, IsRunningProcess)) found = NodeProcesses(ConfigIn(node.dir));
      if (!found.empty()) continue;
      return NodeHasEnded(node);
    }
    if (Clock::now() > deadline) {
      return absl::UnavailableError(
          fmt::format("not ready after {} s: {}", timeout_ms / 1000, std::string(status.message())));
    }
    std::this_thread::sleep_for(kPoll);
  }
}

// A node that the members have removed, as far as is known here: it would only say so.
bool IsRemoved(const NodeFolder& node, const ledger::Registry& members) {
  const auto request = ReadNodeRequest(node.node);  // a founding one has none
  const auto found = members.FindNodeByName(request.ok() ? request->node.name : node.node);
  return found && !found->node->IsMember();
}

// The voters elsewhere without whom the node can have no leader. Empty if it reaches a quorum, or `nodes` are one.
std::vector<std::string> AwaitedBy(const api::NodeState& state, const std::vector<NodeFolder>& nodes) {
  std::vector<std::string> awaited;
  for (const api::PeerState& peer : state.peers) {
    const bool is_here = std::ranges::find(nodes, peer.agency, &NodeFolder::agency) != nodes.end();
    if (peer.kind == "voter" && !peer.reachable && !is_here) awaited.push_back(peer.name);
  }
  if (state.voters > awaited.size() + (state.voters + state.liars_tolerable) / 2) awaited.clear();
  return awaited;
}

// The agency whose node leads; empty when that node is not one of these. Nodes that are no members yet, or no longer, know no leader
// and need none. Unless `leader_is_here`, neither does one that waits for other states.
absl::StatusOr<std::string> WaitForLeaderOf(const std::vector<NodeFolder>& nodes, int timeout_ms,
                                            bool leader_is_here, NodeClients& clients) {
  std::string leader;
  const Clock::time_point began = Clock::now();
  std::optional<Clock::time_point> first_answer;
  RETURN_IF_ERROR(Poll(nodes, timeout_ms, [&]() -> absl::Status {
    leader.clear();
    std::string leader_name;
    for (const NodeFolder& node : nodes) {
      const auto answer = StateOf(node, clients[node.dir]);
      // Such a node could not even be asked. If it cannot start, it ends within moments.
      if (absl::IsNotFound(answer.status()) && Clock::now() < began + kReachOthers) return answer.status();
      if (IsOfNoMember(node, answer.status())) continue;
      if (IsAway(answer.status()) && Clock::now() > began + kReachOthers) {
        if (const auto profile = OperatorOf(node); profile.ok()) LearnsOfMove(*profile, node.node);
      }
      ASSIGN_OR_RETURN(const api::NodeState state, answer);
      if (state.kind == "joining" || state.kind == "removed") continue;
      if (!first_answer) first_answer = Clock::now();
      if (!leader_is_here && Clock::now() > *first_answer + kReachOthers && !AwaitedBy(state, nodes).empty())
        continue;
      if (state.leader_name.empty() || (!leader_name.empty() && leader_name != state.leader_name)) {
        return absl::UnavailableError(
            fmt::format("{} of {} knows no leader yet", state.node_name, node.agency));
      }
      // A learner may catch up for hours.
      if (state.kind == "voter" && state.head_size == 0 && Clock::now() < *first_answer + kFirstHead) {
        return absl::UnavailableError(
            fmt::format("{} of {} has no final head yet", state.node_name, node.agency));
      }
      leader_name = state.leader_name;
      if (state.node_name == state.leader_name) leader = node.agency;
    }
    return leader.empty() && leader_is_here ? absl::UnavailableError("the leader does not run here")
                                            : absl::OkStatus();
  }));
  return leader;
}

absl::Status SubmitFirstDecision(const Path& network, const std::string& agency) {
  if (!files::FileExists(FirstDecisionFile(network))) return absl::OkStatus();
  ASSIGN_OR_RETURN(const ProposalFile proposal, ReadProposalFile(FirstDecisionFile(network)));
  ASSIGN_OR_RETURN(MembersNow now, AskMembers(Profile(network, agency, "operator"), NoNote));
  ASSIGN_OR_RETURN(const ledger::Membership members, MembersFor(proposal, now.trust.genesis()));
  ASSIGN_OR_RETURN(const Bytes decision, AssembleDecision(proposal, members));
  ASSIGN_OR_RETURN(const DecisionResult result,
                   SubmitDecision(*now.client, now.trust, decision, kReadyTimeoutMs, NoNote));
  if (!result.carried_out)
    return absl::UnavailableError("the network's first decision waits for " + result.waits_for);
  // Offline verifiers must know the new rules.
  ASSIGN_OR_RETURN(const Bytes genesis, ledger::EncodeGenesis(now.trust.genesis()));
  RETURN_IF_ERROR(WriteTrustFile(TrustFile(network), genesis, now.trust.followed(), {}));
  std::error_code ignored;  // it would be submitted again, which changes nothing
  std::filesystem::remove(FirstDecisionFile(network), ignored);
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<std::vector<std::string>> AgenciesOf(const Path& network) {
  if (!files::FileExists(GenesisFile(network)))
    return absl::NotFoundError(
        network.string() +
        " has no genesis: give the folder that `symbolon network init` or `join` has made");
  ASSIGN_OR_RETURN(Bytes bytes, files::ReadWholeFile(GenesisFile(network), kMaxGenesisBytes));
  ASSIGN_OR_RETURN(ledger::Genesis genesis, ledger::DecodeGenesis(bytes));
  std::vector<std::string> out;
  for (const ledger::Agency& agency : genesis.registry.agencies) {
    if (!agency.nodes.empty()) out.push_back(agency.id);
  }
  return out;
}

std::string AnyOperator(const Path& network) {
  for (const std::string& agency : AgenciesOf(network).value_or(std::vector<std::string>())) {
    const std::string profile = Profile(network, agency, "operator").string();
    if (files::FileExists(profile)) return profile;
  }
  return "";
}

absl::StatusOr<ledger::Registry> MembersKnownIn(const Path& network) {
  ASSIGN_OR_RETURN(const Bytes genesis,
                   files::ReadWholeFile(GenesisFile(network).string(), kMaxGenesisBytes));
  ASSIGN_OR_RETURN(ledger::Trust newest, ledger::Trust::FromGenesis(genesis));
  std::error_code ignored;
  for (const auto& agency : std::filesystem::directory_iterator(network, ignored)) {
    const auto profile = LoadProfile(Profile(network, agency.path().filename().string(), "operator"));
    if (!profile.ok()) continue;
    auto known = LoadTrust(*profile);
    if (known.ok() && known->membership().version > newest.membership().version) newest = *std::move(known);
  }
  return newest.registry();
}

absl::StatusOr<std::vector<NodeFolder>> NodesOf(const Path& network) {
  ASSIGN_OR_RETURN(const std::vector<std::string> agencies, AgenciesOf(network));
  std::vector<NodeFolder> nodes = FoundingNodes(network, agencies);
  // The folder may be that of one agency, which founded the network or joined it later.
  std::erase_if(nodes, [](const NodeFolder& node) { return !files::FileExists(node.dir.string()); });
  for (const Path& request : NodeRequestsIn(network)) {
    const Path folder = request.parent_path();
    nodes.push_back({folder.parent_path().filename().string(), folder, request.string()});
  }
  return nodes;
}

bool RunsIn(const Path& dir) {
  return !NodeProcesses(ConfigIn(dir)).empty();
}

absl::Status StartIn(const Path& dir) {
  if (RunsIn(dir)) return absl::OkStatus();
  if (!files::FileExists(ConfigIn(dir).string())) {
    return absl::NotFoundError(fmt::format("{} is missing", ConfigIn(dir).string()));
  }
  ASSIGN_OR_RETURN(Path program, Sibling("symbolond"));
  return SpawnDetached({program.string(), "--config", ConfigIn(dir).string()}, LogIn(dir)).status();
}

absl::Status StopIn(const Path& dir) {
  for (const pid_t pid : NodeProcesses(ConfigIn(dir))) RETURN_IF_ERROR(EndProcess(pid, kStopGraceMs));
  // A node in a container, or under a debugger, is not found by its command line.
  const pid_t holder = LockHolder(StoreLockIn(dir));
  if (holder == 0) return absl::OkStatus();
  return absl::FailedPreconditionError(
      fmt::format("the node still runs: its store is in use by a process that is none of `symbolon network "
                  "up`{}; end it there",
                  holder > 1 ? fmt::format(" (process {})", holder) : ""));
}

bool NodeRuns(const Path& network, const std::string& agency) {
  return RunsIn(NodeDir(network, agency));
}

absl::Status StartNode(const Path& network, const std::string& agency) {
  return StartIn(NodeDir(network, agency));
}

absl::Status StopNode(const Path& network, const std::string& agency) {
  return StopIn(NodeDir(network, agency));
}

absl::Status KillNode(const Path& network, const std::string& agency) {
  for (const pid_t pid : NodeProcesses(NodeConfig(network, agency))) RETURN_IF_ERROR(KillProcess(pid));
  return absl::OkStatus();
}

absl::StatusOr<std::string> WaitForLeader(const Path& network, const std::vector<std::string>& agencies,
                                          int timeout_ms) {
  NodeClients clients;
  return WaitForLeaderOf(FoundingNodes(network, agencies), timeout_ms, /*leader_is_here=*/true, clients);
}

absl::Status WaitForApplied(const Path& network, const std::string& agency, uint64_t index, int timeout_ms) {
  const NodeFolder node = FoundingNode(network, agency);
  std::unique_ptr<api::Client> client;
  return Poll({node}, timeout_ms, [&]() -> absl::Status {
    ASSIGN_OR_RETURN(api::NodeState state, StateOf(node, client));
    if (state.head_size >= index) return absl::OkStatus();
    return absl::UnavailableError(
        fmt::format("the node of {} can prove {} of {} entries", agency, state.head_size, index));
  });
}

absl::StatusOr<std::vector<NodeFolder>> NetworkUp(const Path& network) {
  ASSIGN_OR_RETURN(std::vector<NodeFolder> nodes, NodesOf(network));
  ASSIGN_OR_RETURN(const ledger::Registry members, MembersKnownIn(network));
  std::erase_if(nodes, [&](const NodeFolder& node) { return IsRemoved(node, members); });
  if (nodes.empty()) {
    return absl::NotFoundError(
        fmt::format("{} has no node to start: symbolon network add-node makes one", network.string()));
  }
  for (const NodeFolder& node : nodes) RETURN_IF_ERROR(storage::CheckFormat((node.dir / "data").string()));
  for (const NodeFolder& node : nodes) RETURN_IF_ERROR(StartIn(node.dir));
  NodeClients clients;
  RETURN_IF_ERROR(WaitForLeaderOf(nodes, kReadyTimeoutMs, /*leader_is_here=*/false, clients).status());
  RETURN_IF_ERROR(SubmitFirstDecision(network, nodes.front().agency));
  std::vector<NodeFolder> out;
  for (const NodeFolder& node : nodes) {
    // It has answered a moment ago, and may be busy now.
    const auto state = StateOf(node, clients[node.dir]);
    if (state.ok() && state->kind == "removed") continue;
    out.push_back(node);
    if (state.ok() && state->leader_name.empty() && state->kind != "joining")
      out.back().awaits = AwaitedBy(*state, nodes);
  }
  return out;
}

absl::Status NetworkDown(const Path& network) {
  ASSIGN_OR_RETURN(const std::vector<NodeFolder> nodes, NodesOf(network));
  absl::Status first;
  for (const NodeFolder& node : nodes) {
    const absl::Status status = Annotate(StopIn(node.dir), node.dir.string());
    if (first.ok()) first = status;
  }
  return first;
}

std::string LogTail(const Path& node_dir, int lines) {
  std::ifstream in(LogIn(node_dir));
  std::deque<std::string> tail;
  for (std::string line; std::getline(in, line);) {
    tail.push_back(line);
    if (tail.size() > static_cast<size_t>(lines)) tail.pop_front();
  }
  std::string out;
  for (const std::string& line : tail) out += "  " + line + "\n";
  return out;
}

}  // namespace symbolon::cli
