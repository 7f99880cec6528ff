// symbolon network prepare, found and join: states found a network together, each with its own keys.

#include "client/governance/founding.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/commands/command.h"
#include "cli/confirm.h"
#include "client/governance/consequences.h"
#include "client/governance/country_votes.h"
#include "files/atomic_file.h"
#include "provision/join.h"
#include "provision/prepare.h"
#include "provision/service.h"
#include "provision/tls_key.h"

namespace symbolon::cli {
namespace {

struct PrepareOptions {
  AgencyPlan plan;
  std::string out;
  int days = 825;
};

absl::StatusOr<ExitCode> PrepareAs(const Console& console, const PrepareOptions& o) {
  ASSIGN_OR_RETURN(const Founder founder, PrepareState(o.out, o.plan, NowMs(), o.days));
  const std::string& id = founder.agency.id;
  const std::string file = FounderFile(o.out, id).string(), digest = FounderDigest(founder);
  console.Good(fmt::format("the keys of {} are in {}. They never leave it", id, (Path(o.out) / id).string()));
  console.Good(fmt::format("its public file is {}, with the digest {}", file, digest));
  if (founder.agency.record_types.empty()) {
    console.Doubtful(
        fmt::format("{} will issue nothing. To issue records, prepare again with --issues birth,death", id));
  }
  Json requests = Json::array();
  for (const Path& folder : TlsFoldersOf(o.out, founder)) {
    const std::string todo = CertificateToFetch(folder);
    if (todo.empty()) continue;
    console.Line("  before you join: " + todo);
    requests.push_back((folder / "tls.csr").string());
  }
  console.Line("  next: send the public file to the other states. Anybody makes the genesis:");
  console.Line("    symbolon network found *.founder --origin NAME --out genesis");
  console.Line("  or, if the network runs already, a member proposes you:");
  console.Line(fmt::format(
      "    symbolon member propose admit {0}.founder --profile client.toml --out {0}.proposal", id));
  console.Object({{"ok", true},
                  {"agency", id},
                  {"directory", o.out},
                  {"founder", file},
                  {"digest", digest},
                  {"address", founder.node().address},
                  {"signing_requests", requests}});
  return kOk;
}

Json ShowMember(const Console& console, const ledger::Registry& registry, const ledger::Agency& agency,
                bool with_digest) {
  const std::vector<std::string> issues = RecordTypeNamesOf(agency);
  const std::string digest = MemberDigest(registry, agency);
  std::vector<std::string> addresses;
  for (const ledger::Node& node : agency.nodes) {
    if (node.IsMember()) addresses.push_back(node.address);
  }
  const auto listed = [](const std::vector<std::string>& words) {
    return words.empty() ? "none" : fmt::format("{}", fmt::join(words, ", "));
  };
  console.Line(fmt::format("  {:<12} {}{}", agency.id, agency.display_name,
                           agency.standing == ledger::Standing::kSuspended ? " (suspended)" : ""));
  console.Line(fmt::format("    issues     {}", listed(issues)));
  const bool votes = std::ranges::count(agency.nodes, ledger::NodeKind::kVoter, &ledger::Node::kind) > 0;
  console.Line(fmt::format("    node       {} ({})", listed(addresses), votes ? "votes" : "has no vote"));
  if (with_digest) console.Line(fmt::format("    digest     {}", digest));
  return {{"id", agency.id},  {"name", agency.display_name},
          {"issues", issues}, {"addresses", addresses},
          {"votes", votes},   {"digest", with_digest ? Json(digest) : Json(nullptr)}};
}

// All that a state agrees to. Returns the same for scripts. A member's digest changes with its keys, so a newcomer sees only its own.
Json ShowNetwork(const Console& console, const ledger::Genesis& genesis, ByteView genesis_bytes,
                 const ledger::Registry& members, const std::string& newcomer = "") {
  console.Line(fmt::format("network {}, dated {}", genesis.origin, TimeText(genesis.created_ms)));
  Json agencies = Json::array();
  for (const ledger::Agency& agency : members.agencies) {
    if (agency.standing != ledger::Standing::kFormer)
      agencies.push_back(ShowMember(console, members, agency, newcomer.empty() || agency.id == newcomer));
  }
  const std::string agreement = genesis.agreement == Digest{} ? "" : ToHex(genesis.agreement);
  const size_t voters = members.voters().size();
  const Tolerance tolerance = ToleranceOf(voters, members.liars);
  console.Line(fmt::format("stewards       {} of {} decide; an agency {} its own keys alone",
                           members.steward_threshold, members.stewards.size(),
                           members.agencies_renew_keys ? "renews" : "cannot renew"));
  console.Line(fmt::format("issue times    multiples of {} seconds", members.issue_time_granularity_s));
  console.Line("agreement      " + (agreement.empty() ? "none" : "SHA-256 " + agreement));
  console.Line(fmt::format("voters         {}, which withstand {}", voters, DescribeTolerance(members)));
  const std::string advice =
      "Six voters are recommended: they withstand two failed nodes, and a state can leave. Four are the "
      "fewest that withstand a liar, and nobody can leave them. Each voter should be another state's, or a "
      "neutral body that issues nothing";
  if (voters < 6) console.Line("               " + advice);
  const std::vector<std::string> costs =
      newcomer.empty() ? CostsOfTolerance(members, 1) : std::vector<std::string>();
  if (!costs.empty()) console.Line("first decision " + ledger::DescribeAction(ledger::ChangeTolerance{1}));
  for (const std::string& cost : costs) console.Line("               " + cost);
  const std::vector<std::string> warnings = WarningsOfMembers(members);
  for (const std::string& warning : warnings) console.Bad("warning: " + warning);
  const std::string digest = ToHex(ledger::NetworkId(genesis_bytes));
  console.Line("genesis digest " + InGroups(digest));
  return {{"ok", true},
          {"origin", genesis.origin},
          {"digest", digest},
          {"members", agencies},
          {"steward_threshold", members.steward_threshold},
          {"stewards", members.stewards.size()},
          {"issue_time_granularity_seconds", members.issue_time_granularity_s},
          {"agreement", agreement},
          {"voters", voters},
          {"failures_tolerated", tolerance.failed},
          {"liars_tolerated", FindDominantCountry(members, members.liars) ? 0 : tolerance.lying},
          {"advice", advice},
          {"warnings", warnings}};
}

struct FoundOptions {
  std::vector<std::string> files;
  FoundingTerms terms;
  std::string agreement;
  std::string out;
};

absl::StatusOr<ExitCode> FoundAs(const Console& console, const FoundOptions& o) {
  FoundingTerms terms = o.terms;
  if (!o.agreement.empty()) {
    const auto digest = DigestFromHex(o.agreement);
    if (!digest.ok()) {
      return absl::InvalidArgumentError("--agreement must be what sha256sum prints: 64 hexadecimal digits");
    }
    terms.agreement = *digest;
  }
  ASSIGN_OR_RETURN(std::vector<Founder> founders, ReadFounderFiles(o.files));
  ASSIGN_OR_RETURN(const ledger::Genesis genesis, AssembleGenesis(std::move(founders), terms));
  ASSIGN_OR_RETURN(const Bytes bytes, ledger::EncodeGenesis(genesis));
  if (!files::FileExists(o.out)) {
    RETURN_IF_ERROR(files::WriteFileAtomically(o.out, bytes));
  } else if (files::ReadWholeFile(o.out, kMaxGenesisBytes).value_or("") != bytes) {
    return absl::AlreadyExistsError(
        fmt::format("{} exists, and is not this genesis: name another file", o.out));
  }
  Json says = ShowNetwork(console, genesis, bytes, genesis.registry);
  console.Good("the genesis is in " + o.out);
  console.Line(fmt::format("  next: each state runs: symbolon network join DIR --genesis {}", o.out));
  says["genesis"] = o.out;
  console.Object(says);
  return kOk;
}

struct JoinArguments {
  std::string network;
  JoinOptions options;
  bool yes = false;
};

absl::StatusOr<ExitCode> JoinAs(const Console& console, const JoinArguments& o) {
  ASSIGN_OR_RETURN(const Joining joining,
                   CheckJoining(o.network, o.options, static_cast<int64_t>(NowMs() / 1000)));
  const std::string& id = joining.own.agency.id;
  const bool is_founder = o.options.proposal.empty();
  Json says =
      ShowNetwork(console, joining.genesis, joining.genesis_bytes, joining.members, is_founder ? "" : id);
  console.Good(fmt::format("the part of {} is as you prepared it", id));
  const ledger::Node& node = joining.members.FindAgency(id)->nodes.front();
  if (node.kind == ledger::NodeKind::kLearner)
    console.Doubtful(fmt::format("the node of {} is a learner: it has no vote, but all other rights", id));
  if (!o.yes) {
    RETURN_IF_ERROR(
        Confirm(console,
                fmt::format("{} joins {}. First call {}, and compare the digest of the genesis: {}.", id,
                            joining.genesis.origin, is_founder ? "each other state" : "a member",
                            InGroups(says["digest"])),
                "add --yes"));
  }
  ASSIGN_OR_RETURN(const Path folder, JoinNetwork(joining));
  console.Good(fmt::format("node {} {} at {}, in {}", node.number, node.name, node.address, folder.string()));
  console.Line("  " + StartNewNode(o.network, folder));
  if (const std::string first = joining.first_proposal.string(); !first.empty()) {
    console.Line(
        fmt::format("  then: your steward signs the first decision: symbolon member sign {} --steward {}",
                    first, (StewardDir(o.network, id) / "steward.toml").string()));
    console.Line(
        "  last: when all nodes run, one state collects these files: symbolon member submit *.first.proposal "
        "--profile client.toml");
    says["first_proposal"] = first;
  }
  if (!joining.who_must_sign.empty()) {
    console.Line(fmt::format("  then: {}. Yours does so with: symbolon member sign {} --steward {}",
                             joining.who_must_sign, o.options.proposal,
                             (StewardDir(o.network, id) / "steward.toml").string()));
  }
  if (!is_founder) {
    console.Line(fmt::format("  last: a member runs: symbolon member submit {} --profile client.toml",
                             o.options.proposal));
  }
  says.update({{"agency", id}, {"number", node.number}, {"name", node.name}, {"directory", folder.string()}});
  console.Object(says);
  return kOk;
}

void AddPrepareCommand(CLI::App& network, Context& context) {
  auto o = std::make_shared<PrepareOptions>();
  AgencyPlan& plan = o->plan;
  plan.clients = {"registrar", "verifier", "auditor", "operator"};
  CLI::App* command =
      network.add_subcommand("prepare", "Create one state's keys and its public .founder file");
  command->add_option("--agency", plan.id, "Agency id: a country and a name, such as KEN-CRS")->required();
  command->add_option("--name", plan.name, "Display name")->required();
  command->add_option("--issues", plan.issues, "Record types: birth,death")->delimiter(',');
  command->add_option("--address", plan.address, "host:port at which the others reach the node")->required();
  command->add_option("--out", o->out, "The state's network directory")->required();
  auto* const authority =
      command->add_option("--authority", plan.authority,
                          "Certificate of your own issuing CA, root or intermediate (default: a new CA)");
  command
      ->add_option("--authority-key", plan.authority_key,
                   "Its key, which is not copied (default: write signing requests for your CA)")
      ->needs(authority);
  command->add_option("--certificate-days", o->days, "Lifetime of TLS certificates that are issued here")
      ->check(CLI::Range(1, 3650))
      ->capture_default_str();
  command->add_option("--token", plan.token,
                      "PKCS #11 URI of a token for the batch, steward and node signing keys");
  OnRun(command, context, [o](const Console& console) { return PrepareAs(console, *o); });
}

void AddFoundCommand(CLI::App& network, Context& context) {
  auto o = std::make_shared<FoundOptions>();
  CLI::App* command = network.add_subcommand("found", "Assemble a genesis from the states' .founder files");
  command->add_option("FILE", o->files, "The .founder file of each state, in any order")->required();
  command->add_option("--origin", o->terms.origin, "Name of the network, such as registry.example.org")
      ->required();
  command->add_option("--out", o->out, "File to write the genesis to")->required();
  command
      ->add_option("--threshold", o->terms.steward_threshold,
                   "How many stewards must sign (default: a majority)")
      ->check(CLI::Range(1, 255));
  command
      ->add_option(
          "--voters", o->terms.voters,
          "Agencies whose nodes vote, such as KEN-CRS,THA-DOPA; the others run learners (default: all)")
      ->delimiter(',')
      ->allow_extra_args(false);
  command->add_option("--agreement", o->agreement,
                      "SHA-256 of the members' agreement, as sha256sum prints it");
  command
      ->add_option("--granularity", o->terms.issue_time_granularity_s,
                   "Issue times are multiples of so many seconds")
      ->check(CLI::Range(1, 86400))
      ->capture_default_str();
  OnRun(command, context, [o](const Console& console) { return FoundAs(console, *o); });
}

void AddJoinCommand(CLI::App& network, Context& context) {
  auto o = std::make_shared<JoinArguments>();
  JoinOptions& options = o->options;
  CLI::App* command =
      network.add_subcommand("join", "Check a genesis, and configure this state's node for it");
  command->add_option("DIR", o->network, "The directory of symbolon network prepare")->required();
  command->add_option("--genesis", options.genesis, "The network's genesis")->required();
  command->add_option("--proposal", options.proposal,
                      "For a state that joins later: the file of symbolon member propose admit");
  command->add_option("--digest", options.digest, "Refuse a genesis that has another SHA-256");
  command->add_option("--listen", options.listen, "host:port to listen on (default: the registered address)");
  command->add_flag("--service", options.service,
                    fmt::format("Install the node as this machine's service symbolon-node, into {} and {}",
                                kServiceDir.string(), kServiceData.string()));
  command->add_flag("--yes", o->yes, "Join without being asked");
  OnRun(command, context, [o](const Console& console) { return JoinAs(console, *o); });
}

}  // namespace

void AddFounding(CLI::App& network, Context& context) {
  AddPrepareCommand(network, context);
  AddFoundCommand(network, context);
  AddJoinCommand(network, context);
}

}  // namespace symbolon::cli
