#include <fmt/format.h>

#include <algorithm>

#include "api/tls.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/network/node_folder.h"
#include "client/connect.h"
#include "client/files.h"
#include "client/governance/propose.h"
#include "files/atomic_file.h"

namespace symbolon::cli {
namespace {

Json ToJson(const api::NodeState& s) {
  Json warnings = Json::array();
  for (const api::Warning& w : s.warnings) {
    warnings.push_back({{"urgent", w.urgent}, {"what", w.what}, {"remedy", w.remedy}});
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
          {"checkpoint_size", s.head_size},
          {"head_time", s.head_size == 0 ? Json(nullptr) : Json(TimeText(s.head_time_ms))},
          {"voters", s.voters},
          {"voters_reachable", s.voters_reachable},
          {"failures_tolerable", s.failures_tolerable},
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

absl::StatusOr<ExitCode> NodeStatus(const Console& console, const std::string& profile_file,
                                    const std::string& node) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file, Remark));
  RETURN_IF_ERROR(LearnOfNode(profile_file, profile, node));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, ConnectToNode(profile, node));
  auto state = client->State();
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
  console.Object(ToJson(s));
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
  if (s.kind == "joining") console.Line("  no member yet, as far as this node has read the ledger");
  for (const api::Warning& warning : s.warnings) {
    const std::string text = warning.what + " " + warning.remedy;
    warning.urgent ? console.Bad(text) : console.Doubtful(text);
  }
  if (s.warnings.empty()) console.Good("all is well");
  return s.warnings.empty() ? kOk : kNotVerified;
}

}  // namespace

void AddNode(CLI::App& app, Context& context) {
  CLI::App* node = app.add_subcommand("node", "Check a node, and back up its keys");
  node->require_subcommand(1);
  auto profile = std::make_shared<std::string>("client.toml");
  auto which = std::make_shared<std::string>();
  CLI::App* status =
      node->add_subcommand("status", "Health check: role, leader, progress and failure tolerance");
  status->add_option(
      "NODE", *which,
      "Node name or number, or the request.json of a node not yet admitted (default: the agency's own)");
  status->add_option("--profile", *profile, "Operator's client profile")->capture_default_str();
  OnRun(status, context, [=](const Console& console) { return NodeStatus(console, *profile, *which); });
  AddBackup(*node, context);
}

}  // namespace symbolon::cli
