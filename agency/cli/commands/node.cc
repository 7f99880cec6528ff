#include <fmt/format.h>

#include <algorithm>

#include "api/node_history.h"
#include "api/tls.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "client/checkup/checkup.h"
#include "client/files.h"
#include "client/governance/propose.h"
#include "client/nodes/connect.h"
#include "client/nodes/find_node.h"
#include "client/nodes/moved_node.h"
#include "client/nodes/patience.h"
#include "files/atomic_file.h"
#include "provision/node_folder.h"
#include "provision/up.h"

namespace symbolon::cli {
namespace {

Json ToJson(const api::NodeState& s) {
  Json warnings = Json::array();
  for (const api::Warning& w : s.WarningsAndAdvice()) {
    warnings.push_back({{"urgent", w.urgent}, {"what", w.what}, {"remedy", w.remedy}, {"reason", w.reason}});
  }
  Json peers = Json::array();
  for (const api::PeerState& p : s.peers) {
    peers.push_back(
        {{"name", p.name},
         {"address", p.address},
         {"reachable", p.reachable},
         {"match_index", p.match_index},
         {"kind", p.kind},
         {"caught_up", p.caught_up},
         {"number", p.number},
         {"agency", p.agency},
         {"outdated", p.outdated},
         {"last_contact", p.last_contact_ms == 0 ? Json(nullptr) : Json(TimeText(p.last_contact_ms))},
         {"problem", p.problem}});
  }
  Json certificates = Json::array();
  for (const api::CertificateEnd& c : s.certificates) {
    certificates.push_back({{"name", c.name}, {"expires", TimeText(c.time_ms)}});
  }
  return {{"ok", true},
          {"node", s.node_name},
          {"kind", s.kind},
          {"role", s.role},
          {"term", s.term},
          {"leader", s.leader_name},
          {"last_index", s.last_index},
          {"commit_index", s.commit_index},
          {"applied_index", s.applied_index},
          {"attestations", s.attestation_count},
          {"head_size", s.head_size},
          {"head_time", s.head_size == 0 ? Json(nullptr) : Json(TimeText(s.head_time_ms))},
          {"voters", s.voters},
          {"voters_reachable", s.voters_reachable},
          {"failures_tolerable", s.failures_tolerable},
          {"liars_tolerable", s.liars_tolerable},
          {"registry_version", s.registry_version},
          {"change_under_way", s.change_under_way},
          {"waits_for", s.waits_for},
          {"version", s.version},
          {"rules", s.rules},
          {"last_error", s.last_error},
          {"standing", s.standing},
          {"warnings", warnings},
          {"certificates", certificates},
          {"peers", peers}};
}

// The node that is meant may have joined since this client last asked who the members are.
absl::Status LearnOfNode(const std::string& profile_file, const ClientProfile& profile,
                         const std::string& node) {
  const auto trust = LoadTrust(profile);
  if (!trust.ok() || !profile.mirror.empty() || files::FileExists(node)) return absl::OkStatus();
  const auto is_own = [&](const ledger::Member& member) { return member.agency == profile.agency; };
  const bool is_known = node.empty() ? std::ranges::any_of(trust->membership().in_force.members, is_own)
                                     : FindNode(trust->registry(), node).ok();
  if (is_known || AskMembers(profile_file, NoNote).ok() ||
      trust->registry().FindAgency(profile.agency) != nullptr) {
    return absl::OkStatus();
  }
  return absl::UnavailableError(
      fmt::format("no node answers {} yet: the stewards have not admitted it, or no node can be reached. To "
                  "ask your own node, name its "
                  "request.json",
                  profile.agency));
}

// Of another agency, whose health says nothing about one's own.
bool IsForeignNode(const ClientProfile& profile, const std::string& name) {
  const auto trust = LoadTrust(profile);
  return trust.ok() && !DoubtedAgency(profile, trust->registry(), name).empty();
}

struct NodeStatusOptions {
  std::string profile = "client.toml";
  std::string node;
  bool history = false;
  int timeout_s = 30;
};

absl::StatusOr<std::vector<api::NodeSpan>> SpansAt(api::Client& node) {
  auto* const history = dynamic_cast<api::NodeHistory*>(&node);
  if (history == nullptr) return std::vector<api::NodeSpan>();
  return history->NodeSpans();
}

Json SpansJson(const std::vector<api::NodeSpan>& spans) {
  Json all = Json::array();
  for (const api::NodeSpan& s : spans) {
    all.push_back({{"node", s.node},
                   {"condition", s.condition},
                   {"from", TimeText(s.from_ms)},
                   {"until", TimeText(s.until_ms)}});
  }
  return all;
}

absl::StatusOr<ExitCode> ListKnownNodes(const Console& console, const std::string& profile_file) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file, Remark));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  Json nodes = Json::array();
  for (const auto& member : trust.registry().members()) {
    const ledger::Node& node = *member.node;
    const std::string_view kind = ledger::NodeKindName(node.kind);
    console.Line(fmt::format("  {:<16} {:<12} {:<8} {}", node.name, member.agency->id, kind, node.address));
    nodes.push_back(
        {{"name", node.name}, {"agency", member.agency->id}, {"kind", kind}, {"address", node.address}});
  }
  console.Object({{"ok", true}, {"nodes", nodes}});
  return kOk;
}

absl::StatusOr<ExitCode> NodeStatus(const Console& console, const NodeStatusOptions& o) {
  const std::string &profile_file = o.profile, &node = o.node;
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file, Remark));
  RETURN_IF_ERROR(LearnOfNode(profile_file, profile, node));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, ConnectToNode(profile, node, o.timeout_s * 1000));
  auto state = client->State();
  if (IsAway(state.status()) && !files::FileExists(node) && LearnsOfMove(profile, client->NodeName())) {
    ASSIGN_OR_RETURN(client, ConnectToNode(profile, node, o.timeout_s * 1000));
    state = client->State();
  }
  if (absl::IsPermissionDenied(state.status()) && files::FileExists(node)) {
    return absl::UnavailableError(fmt::format(
        "the node runs, but does not know {} yet. It answers when the stewards have admitted it and "
        "it has read the ledger: symbolon member submit waits for that",
        profile.agency));
  }
  ASSIGN_OR_RETURN(api::NodeState s, std::move(state));
  ASSIGN_OR_RETURN(const Bytes own, files::ReadWholeFile(profile.certificate_file, kMaxPemBytes));
  ASSIGN_OR_RETURN(const int64_t own_end, api::CertificateExpiry(own));
  s.certificates.push_back({"client", static_cast<uint64_t>(own_end) * 1000});
  Checkup beside;
  CheckBesideNode(profile, *client, s, beside);
  for (const Fault& fault : beside.faults()) s.warnings.push_back(fault.warning);
  Json json = ToJson(s);
  std::vector<api::NodeSpan> spans;
  if (o.history) {
    ASSIGN_OR_RETURN(spans, SpansAt(*client));
    json["history"] = SpansJson(spans);
  }
  console.Object(json);
  if (node.empty() && IsForeignNode(profile, s.node_name)) {
    console.Doubtful(fmt::format("{} has no node in the network: this is another agency's", profile.agency));
  }
  console.Line(fmt::format("{} ({}, {}), version {}", s.node_name, s.kind, s.role, s.version));
  const bool is_mirror = s.kind == "mirror";
  if (is_mirror) {
    console.Line(fmt::format("  reads         {}", s.leader_name.empty() ? "nobody now" : s.leader_name));
  } else {
    console.Line(fmt::format("  leader        {} in term {}",
                             s.leader_name.empty() ? "none known" : s.leader_name, s.term));
  }
  console.Line(fmt::format("  ledger        {} entries applied, {} committed, {} attestations; rules {}",
                           s.applied_index, s.commit_index, s.attestation_count, s.rules));
  if (!is_mirror)
    console.Line(fmt::format("  voters        {} of {} reachable; {}", s.voters_reachable, s.voters,
                             s.failures_tolerable >= 0
                                 ? fmt::format("{} more may fail", s.failures_tolerable)
                                 : fmt::format("NO QUORUM: {} must come back", -s.failures_tolerable)));
  if (s.liars_tolerable > 0) {
    console.Line(
        fmt::format("  may lie       {} of the voters; a liar also counts as failed", s.liars_tolerable));
  } else if (s.voters > 0 && s.voters < 4) {
    console.Line("  may lie       none: withstanding a liar needs four voters");
  } else if (s.voters >= 4 && s.head_size != 0 && s.change_under_way.empty()) {
    console.Line(fmt::format("  may lie       none: one liar can {} the network. Have the stewards decide:",
                             s.voters % 2 == 0 ? "halt" : "halt or fork"));
    console.Line("                symbolon member propose tolerance 1 --out tolerance.proposal");
  }
  if (s.head_size != 0) {
    const uint64_t now_ms = NowMs();
    console.Line(fmt::format("  newest head   {} entries, signed {} ago", s.head_size,
                             AgeText(now_ms - std::min(now_ms, s.head_time_ms))));
  }
  for (const api::PeerState& p : s.peers) {
    console.Line(fmt::format("  {:<13} {:<8} {} at {}{}{}{}", p.name, p.kind,
                             p.reachable ? "reachable" : "NOT reachable", p.address,
                             p.match_index > 0 ? fmt::format(", holds {} entries", p.match_index) : "",
                             p.kind == "learner" && p.caught_up ? ", could vote" : "",
                             p.outdated ? ", NEEDS A NEWER VERSION" : ""));
    if (!p.reachable && p.last_contact_ms != 0) {
      console.Line("                last contact " + TimeText(p.last_contact_ms));
    }
  }
  const auto next = std::ranges::min_element(s.certificates, {}, &api::CertificateEnd::time_ms);
  if (next != s.certificates.end()) {
    console.Line(fmt::format("  certificates  that of the {} is the first to expire, on {}", next->name,
                             TimeText(next->time_ms).substr(0, 10)));
  }
  if (!s.change_under_way.empty() && s.kind != "removed") {
    console.Line(fmt::format("  under way     {}{}{}", s.change_under_way,
                             s.waits_for.empty() ? "" : "; waits for ", s.waits_for));
  }
  for (const api::NodeSpan& span : spans) {
    console.Line(fmt::format("  {:<13} {:<9} from {} until {}", span.node, span.condition,
                             TimeText(span.from_ms), TimeText(span.until_ms)));
  }
  if (o.history && spans.empty()) console.Line("  this node keeps no history: it is a mirror");
  if (s.kind == "joining") console.Line("  no member yet, as far as this node has read the ledger");
  for (const api::Warning& warning : s.WarningsAndAdvice()) {
    const std::string text = warning.what + " " + warning.remedy;
    warning.urgent ? console.Bad(text) : console.Doubtful(text);
  }
  if (s.warnings.empty() && s.advice.empty()) console.Good("all is well");
  // Scripts page people by this code. Another node's certificate is for that node's people to renew.
  const auto is_about_peer = [](const api::Warning& warning) { return warning.reason == "peer_certificate"; };
  return std::ranges::all_of(s.warnings, is_about_peer) ? kOk : kNotVerified;
}

}  // namespace

void AddNetworkStatus(CLI::App& network, Context& context) {
  auto o = std::make_shared<NodeStatusOptions>();
  auto folder = std::make_shared<std::string>();
  CLI::App* status =
      network.add_subcommand("status", "Show the leader and which nodes answer, like `node status`");
  auto* profile =
      status->add_option("--profile", o->profile, "Operator's client profile")->capture_default_str();
  status->add_option("DIR", *folder, "Network directory, to ask as its first operator")->excludes(profile);
  OnRun(status, context, [=](const Console& console) -> absl::StatusOr<ExitCode> {
    if (!folder->empty()) {
      RETURN_IF_ERROR(AgenciesOf(*folder).status());
      o->profile = AnyOperator(*folder);
      if (o->profile.empty())
        return absl::NotFoundError(*folder + " has no founding agency's operator: give --profile");
    }
    return NodeStatus(console, *o);
  });
}

void AddNode(CLI::App& app, Context& context) {
  CLI::App* node = app.add_subcommand("node", "Check a node, and back up its keys");
  node->require_subcommand(1);
  auto o = std::make_shared<NodeStatusOptions>();
  CLI::App* status =
      node->add_subcommand("status", "Health check: role, leader, progress and failure tolerance");
  status->add_option(
      "NODE", o->node,
      "Node name or number, or the request.json of a node not yet admitted (default: the agency's own)");
  status->add_option("--profile", o->profile, "Operator's client profile")->capture_default_str();
  status->add_flag("--history", o->history,
                   "Also show what the node has seen of all nodes in the last 24 hours");
  status->add_option("--timeout", o->timeout_s, "Seconds to wait for the node")
      ->check(CLI::Range(1, 3600))
      ->capture_default_str();
  OnRun(status, context, [=](const Console& console) { return NodeStatus(console, *o); });
  CLI::App* list = node->add_subcommand("list", "List the nodes that this profile knows, without asking any");
  list->add_option("--profile", o->profile, "Client profile")->capture_default_str();
  OnRun(list, context, [=](const Console& console) { return ListKnownNodes(console, o->profile); });
  AddBackup(*node, context);
}

}  // namespace symbolon::cli
