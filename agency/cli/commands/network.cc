#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/status_macros.h"
#include "cli/announce_proposal.h"
#include "cli/commands/command.h"
#include "cli/named_agencies.h"
#include "client/files.h"
#include "client/governance/agency_change.h"
#include "client/governance/founding.h"
#include "files/atomic_file.h"
#include "ledger/entries/action_words.h"
#include "provision/add_mirror.h"
#include "provision/add_node.h"
#include "provision/agency_folder.h"
#include "provision/certificates.h"
#include "provision/init.h"
#include "provision/node_folder.h"
#include "provision/plan.h"
#include "provision/service.h"
#include "provision/tls_key.h"
#include "provision/up.h"

namespace symbolon::cli {
namespace {

constexpr size_t kMaxPlanBytes = 1 << 20;

absl::StatusOr<ExitCode> Init(const Console& console, const std::vector<std::string>& named,
                              const std::string& config, const std::string& out, const std::string& token,
                              std::optional<int> tolerance) {
  ASSIGN_OR_RETURN(const std::vector<AgencyPlan> agencies, AgenciesNamed(named));
  std::string text = agencies.empty() ? TrainingPlan() : TrainingPlan(agencies);
  if (!config.empty()) {
    ASSIGN_OR_RETURN(text, files::ReadWholeFile(config, kMaxPlanBytes));
  }
  ASSIGN_OR_RETURN(NetworkPlan plan, ParseNetworkPlan(text, config.empty() ? "the training plan" : config));
  for (AgencyPlan& agency : plan.agencies) agency.token = token;
  plan.tolerance = tolerance.value_or(plan.tolerance);
  RETURN_IF_ERROR(InitNetwork(plan, text, out, NowMs()));
  console.Good(fmt::format("network {} of {} agencies in {}", plan.origin, plan.agencies.size(), out));
  for (const AgencyPlan& agency : plan.agencies)
    console.Line(fmt::format("  {:<14} {}", agency.id, agency.name));
  console.Line(plan.tolerance > 0 ? fmt::format("  its {} voters tolerate {} Byzantine node{}", plan.voters(),
                                                plan.tolerance, plan.tolerance > 1 ? "s" : "")
                                  : "  it tolerates no Byzantine node");
  const std::string notice =
      "for training only: the private keys of all agencies are in this one directory. States found a real "
      "network with symbolon network prepare, found and join";
  console.Doubtful(notice);
  Json warnings = Json::array();
  if (const std::string many = WarningOfManyVoters(plan.voters()); !many.empty()) {
    console.Bad("warning: " + many);
    warnings.push_back(many);
  }
  for (const AgencyPlan& agency : plan.agencies) {
    if (std::ranges::count(agency.clients, "operator") > 0) continue;
    warnings.push_back(agency.id + " has no operator among its clients, so `network up` cannot ask its node");
    console.Doubtful(warnings.back());
  }
  console.Line(fmt::format("  next: symbolon network up {}", out));
  console.Object({{"ok", true},
                  {"origin", plan.origin},
                  {"agencies", plan.agencies.size()},
                  {"directory", out},
                  {"notice", notice},
                  {"warnings", warnings}});
  return kOk;
}

// With the proposal that admits it, if the network can be asked.
absl::StatusOr<ExitCode> MakeNode(const Console& console, const std::string& folder,
                                  const std::string& profile, NewNode wanted, bool is_learner) {
  const auto now =
      AskMembers(profile.empty() ? Profile(folder, wanted.agency, "operator").string() : profile, Remark);
  if (now.ok()) wanted.members = now->trust.registry();
  ASSIGN_OR_RETURN(const NewNodeFolder made,
                   AddNodeFolder(folder, wanted, static_cast<int64_t>(NowMs() / 1000)));
  console.Good(fmt::format("node {} {} of {} at {}, in {}", made.number, made.name, wanted.agency,
                           made.address, made.folder.string()));
  console.Line("  " + StartNewNode(folder, made.folder));
  Json says = {{"ok", true},
               {"number", made.number},
               {"name", made.name},
               {"address", made.address},
               {"directory", made.folder.string()},
               {"request", made.request.string()}};
  const std::string proposal = ProposalFor(folder, wanted.agency, made.name).string();
  if (now.ok()) {
    ASSIGN_OR_RETURN(ledger::AddNode request, ReadNodeRequest(made.request.string()));
    if (is_learner) request.node.kind = ledger::NodeKind::kLearner;
    ASSIGN_OR_RETURN(const Json proposed, AnnounceProposal(console, *now, std::move(request), proposal,
                                                           /*node_has_seed=*/!wanted.seed.empty()));
    says.update(proposed);
  } else {
    console.Bad(fmt::format("no proposal yet: {}", std::string(now.status().message())));
    console.Line(
        fmt::format("  next: any member whose node runs: symbolon member propose add-node --request "
                    "{}{} --profile client.toml --out {}",
                    made.request.string(), is_learner ? " --kind learner" : "", proposal));
  }
  console.Object(says);
  return kOk;
}

absl::StatusOr<ExitCode> MakeAgency(const Console& console, const std::string& folder,
                                    const std::string& profile, const AgencyPlan& plan) {
  const std::string member = profile.empty() ? AnyOperator(folder) : profile;
  absl::StatusOr<MembersNow> now = absl::NotFoundError("no member's profile is here");
  if (!member.empty()) now = AskMembers(member, Remark);
  if (now.ok()) RETURN_IF_ERROR(CheckIsNew(plan.id, now->trust.registry()));
  ASSIGN_OR_RETURN(const ledger::Agency made,
                   AddAgencyFolder(folder, plan, static_cast<int64_t>(NowMs() / 1000), member));
  const std::string request = AgencyRequestFile(folder, plan.id).string();
  const std::string own = (Path(folder) / plan.id).string();
  console.Good(fmt::format("{} in {}; what the stewards need to know is in {}", plan.id, own, request));
  if (made.record_types.empty()) {
    console.Doubtful(
        fmt::format("{} will issue nothing. If it is to issue records, delete {} and run this again with "
                    "--issues birth,death",
                    plan.id, own));
  }
  console.Line(fmt::format("  the stewards will ask you for this digest: {}", ledger::RequestDigest(made)));
  Json says = {{"ok", true}, {"agency", plan.id}, {"request", request}};
  if (now.ok()) {
    const std::string proposal = (Path(own) / (plan.id + ".proposal")).string();
    ASSIGN_OR_RETURN(const Json proposed,
                     AnnounceProposal(console, *now, ledger::ChangeAgency{made}, proposal));
    says.update(proposed);
  } else {
    if (!member.empty()) console.Bad(fmt::format("no proposal yet: {}", std::string(now.status().message())));
    console.Line(fmt::format("  next: send {} to any member, who makes the proposal:", request));
    console.Line(
        fmt::format("    symbolon member propose agency {} --request request.json --profile client.toml "
                    "--out {}.proposal",
                    plan.id, plan.id));
  }
  console.Object(says);
  return kOk;
}

void SayCertificateToFetch(const Console& console, const Path& folder) {
  if (const std::string todo = CertificateToFetch(folder); !todo.empty()) console.Line("  first: " + todo);
}

absl::StatusOr<ExitCode> MakeMirror(const Console& console, const std::string& folder,
                                    const NewMirror& wanted) {
  ASSIGN_OR_RETURN(const NewMirrorFolder made,
                   AddMirrorFolder(folder, wanted, static_cast<int64_t>(NowMs() / 1000)));
  console.Good(fmt::format("mirror {} of {} at {}", made.name, wanted.agency, made.address));
  SayCertificateToFetch(console, made.config.parent_path());
  console.Line(fmt::format("  next: symbolond --config {}", made.config.string()));
  console.Line("  the agency's clients ask it first with these two lines in client.toml, above [tls]:");
  console.Line(fmt::format("    node = \"{}\"", made.name));
  console.Line(fmt::format("    mirror = \"{}\"", made.address));
  console.Object(
      {{"ok", true}, {"name", made.name}, {"address", made.address}, {"config", made.config.string()}});
  return kOk;
}

constexpr char kSteward[] = "steward";

absl::StatusOr<ExitCode> MakeKey(const Console& console, const std::string& network,
                                 const std::string& agency, const std::string& role,
                                 const std::string& token) {
  const bool is_steward = role == kSteward;
  if (!is_steward && !token.empty()) {
    return absl::InvalidArgumentError("--token is for a steward: a client's TLS key is a file");
  }
  const Path first = RoleDir(network, agency, role);
  const bool is_registrar = role == ledger::RoleName(ledger::Role::kRegistrar);
  // Which batch key is in force? Without the network, the folder's own knowledge must do.
  if (is_registrar) AskMembers((first / "client.toml").string(), Remark).status().IgnoreError();
  ASSIGN_OR_RETURN(const Path folder,
                   is_steward ? AddStewardFolder(network, agency, token)
                              : AddClientFolder(network, agency, role, static_cast<int64_t>(NowMs() / 1000)));
  console.Good(fmt::format("one more {} of {}, in {}", role, agency, folder.string()));
  if (is_registrar) {
    console.Line(
        fmt::format("  it uses the vault and the batch key in {}: keep that folder", first.string()));
  }
  if (!is_steward) SayCertificateToFetch(console, folder);
  const std::string change =
      is_steward ? fmt::format("policy --add-steward {}", (folder / "steward.json").string())
                 : fmt::format("agency {} --add-client {}={}", agency, role, (folder / "tls.crt").string());
  console.Line(fmt::format("  next: symbolon member propose {} --profile {} --out {}.proposal", change,
                           Profile(network, agency, "operator").string(), folder.string()));
  if (!is_steward) {
    console.Line(fmt::format(
        "        If it takes the place of {0}, whose key was stolen, add: --remove-client {0}/tls.crt",
        first.string()));
  }
  console.Object({{"ok", true}, {"directory", folder.string()}});
  return kOk;
}

absl::StatusOr<ExitCode> Up(const Console& console, const std::string& folder) {
  ASSIGN_OR_RETURN(const std::vector<NodeFolder> nodes, NetworkUp(folder));
  ASSIGN_OR_RETURN(const ledger::Registry members, MembersKnownIn(folder));
  std::vector<std::string> agencies;
  for (const ledger::Agency& agency : members.agencies) {
    const bool is_here = files::FileExists((Path(folder) / agency.id).string());
    if (is_here && agency.standing != ledger::Standing::kFormer) agencies.push_back(agency.id);
  }
  for (const NodeFolder& node : nodes) {  // some may have joined since
    if (std::ranges::find(agencies, node.agency) == agencies.end()) agencies.push_back(node.agency);
  }
  Json profiles = Json::array();
  console.Good(fmt::format("{} node{} run{}; client profiles:", nodes.size(), nodes.size() == 1 ? "" : "s",
                           nodes.size() == 1 ? "s" : ""));
  for (const std::string& agency : agencies) {
    if (const ledger::Agency* const member = members.FindAgency(agency))
      console.Line(fmt::format("{} {}", agency, ledger::RecordTypesOf(*member)));
    for (const char* role : {"registrar", "verifier", "auditor", "operator"}) {
      const Path profile = Profile(folder, agency, role);
      if (!files::FileExists(profile.string())) continue;
      console.Line("  " + profile.parent_path().string());
      profiles.push_back(profile.string());
    }
  }
  std::vector<std::string> awaited;
  for (const NodeFolder& node : nodes) {
    if (!node.awaits.empty()) awaited = node.awaits;
  }
  if (!awaited.empty()) {
    console.Doubtful(
        fmt::format("no leader yet: the network runs once a majority of the voters do. Not reached: {}",
                    fmt::join(awaited, ", ")));
  }
  console.Object({{"ok", true}, {"agencies", agencies}, {"profiles", profiles}, {"waits_for", awaited}});
  return kOk;
}

absl::StatusOr<ExitCode> Down(const Console& console, const std::string& folder) {
  RETURN_IF_ERROR(NetworkDown(folder));
  console.Good("all nodes have ended");
  console.Object({{"ok", true}});
  return kOk;
}

}  // namespace

void AddNetwork(CLI::App& app, Context& context) {
  CLI::App* network =
      app.add_subcommand("network", "Create a network, its nodes and keys, and run it on this machine");
  network->require_subcommand(1);
  AddFounding(*network, context);

  const auto add_token = [](CLI::App* command, std::string& uri) {
    command->add_option("--token", uri, "PKCS #11 URI of a token for the new signing keys");
  };
  auto token = std::make_shared<std::string>();
  auto config = std::make_shared<std::string>();
  auto out = std::make_shared<std::string>("net");
  CLI::App* init = network->add_subcommand(
      "init", "For training only: create a whole network, with the keys of all agencies");
  auto named = std::make_shared<std::vector<std::string>>();
  auto* states = init->add_option(
      "AGENCY", *named,
      "A state such as Kenya, or an id such as KEN-CRS; '=Name' may follow (default: five sample agencies)");
  init->add_option("--config", *config, "network.toml, for a plan with more settings")->excludes(states);
  init->add_option("--out", *out, "Directory to create")->capture_default_str();
  auto tolerance = std::make_shared<std::optional<int>>();
  init->add_option(
          "--tolerance", *tolerance,
          "Byzantine voters to tolerate (f); 1 needs four voters (default: 1 from four voters on, else 0)")
      ->check(CLI::Range(0, 255));
  add_token(init, *token);
  OnRun(init, context,
        [=](const Console& console) { return Init(console, *named, *config, *out, *token, *tolerance); });

  auto wanted = std::make_shared<NewNode>();
  auto where = std::make_shared<std::string>();
  CLI::App* add =
      network->add_subcommand("add-node", "Create the keys, configuration and proposal of a new node");
  add->add_option("DIR", *where, "Network directory")->required();
  add->add_option("--agency", wanted->agency, "Agency that runs the node")->required();
  add->add_option("--number", wanted->number, "Node number, never used before (default: the next)");
  add->add_option("--name", wanted->name, "Node name, never used before (default: the agency and a number)");
  add->add_option("--address", wanted->address, "host:port")->capture_default_str();
  add->add_flag("--service", wanted->service,
                fmt::format("Install as this machine's service symbolon-node, into {} and {}",
                            kServiceDir.string(), kServiceData.string()));
  auto profile = std::make_shared<std::string>();
  add->add_option("--profile", *profile,
                  "Client profile for reading the membership (default: the agency's operator)");
  add_token(add, wanted->token);
  auto is_learner = std::make_shared<bool>();
  add->add_flag("--learner", *is_learner, "The node gets no vote (default: it takes over its agency's vote)");
  add->add_option("--seed", wanted->seed,
                  "The agency's lookup.seed, with which the node answers look-ups too");
  OnRun(add, context,
        [=](const Console& console) { return MakeNode(console, *where, *profile, *wanted, *is_learner); });

  auto reader = std::make_shared<NewMirror>();
  CLI::App* mirror =
      network->add_subcommand("add-mirror", "Create a mirror: a read-only replica for an agency");
  mirror->add_option("DIR", *where, "Network directory")->required();
  mirror->add_option("--agency", reader->agency, "Agency that owns it")->required();
  mirror->add_option("--source", reader->sources, "URL of the HTTP port of a node or mirror; may be repeated")
      ->required();
  mirror->add_option("--name", reader->name, "Name in its TLS certificate (default: the agency and MIRROR)");
  mirror->add_option("--address", reader->address, "host:port for clients")->capture_default_str();
  OnRun(mirror, context, [=](const Console& console) { return MakeMirror(console, *where, *reader); });

  auto plan = std::make_shared<AgencyPlan>();
  plan->clients = {"registrar", "verifier", "auditor", "operator"};
  CLI::App* agency =
      network->add_subcommand("add-agency", "Create the keys and TLS certificates of a new agency");
  agency->add_option("DIR", *where, "Network directory; only its genesis is needed")->required();
  agency->add_option("--id", plan->id, "Agency id: a country and a name, such as KEN-CRS")->required();
  agency->add_option("--name", plan->name, "Display name")->required();
  agency->add_option("--issues", plan->issues, "Record types: birth,death")->delimiter(',');
  agency->add_option("--profile", *profile,
                     "Client profile of any member, to propose the agency (default: an operator's in DIR)");
  add_token(agency, plan->token);
  OnRun(agency, context,
        [=](const Console& console) { return MakeAgency(console, *where, *profile, *plan); });

  auto whose = std::make_shared<std::string>();
  auto role = std::make_shared<std::string>();
  CLI::App* key = network->add_subcommand("add-key", "Create the keys of another client or steward");
  key->add_option("DIR", *where, "Network directory")->required();
  key->add_option("--agency", *whose, "Agency that owns it")->required();
  key->add_option("--role", *role, "registrar, verifier, auditor, operator or steward")
      ->required()
      ->check(CLI::IsMember({"registrar", "verifier", "auditor", "operator", kSteward}));
  add_token(key, *token);
  OnRun(key, context,
        [=](const Console& console) { return MakeKey(console, *where, *whose, *role, *token); });

  AddRenew(*network, context);
  AddReplaceNode(*network, context);

  auto folder = std::make_shared<std::string>();
  CLI::App* up = network->add_subcommand("up", "Start every node and wait until they have a leader");
  up->add_option("DIR", *folder, "Network directory")->required();
  OnRun(up, context, [=](const Console& console) { return Up(console, *folder); });

  AddNetworkStatus(*network, context);

  CLI::App* down = network->add_subcommand("down", "Shut down every node gracefully");
  down->add_option("DIR", *folder, "Network directory")->required();
  OnRun(down, context, [=](const Console& console) { return Down(console, *folder); });
}

}  // namespace symbolon::cli
