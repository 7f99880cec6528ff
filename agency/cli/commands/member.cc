#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

#include "api/tls.h"
#include "app/admin/rotation.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/announce_proposal.h"
#include "cli/call.h"
#include "cli/commands/command.h"
#include "cli/confirm.h"
#include "client/documents/trust_list.h"
#include "client/files.h"
#include "client/governance/admission.h"
#include "client/governance/agency_change.h"
#include "client/governance/lookup_keys.h"
#include "client/governance/new_address.h"
#include "client/governance/proposal_file.h"
#include "client/governance/propose.h"
#include "client/governance/renew_key.h"
#include "client/governance/show.h"
#include "client/governance/submit.h"
#include "client/nodes/connect.h"
#include "client/visas/visa_agency.h"
#include "files/atomic_file.h"
#include "identity/canonical/lookup_profile.h"
#include "ledger/entries/action_words.h"
#include "ledger/entries/record_types.h"

namespace symbolon::cli {
namespace {

// Each signs in memory, and describes the result.
absl::StatusOr<Json> SignAndDescribe(const StewardFile& steward, ProposalFile& proposal) {
  ASSIGN_OR_RETURN(const ledger::Membership members, MembersFor(proposal, steward.genesis));
  RETURN_IF_ERROR(Sign(steward, members, proposal));
  return DescribeProposal(proposal, members, steward.genesis);
}
absl::StatusOr<Json> SignAndDescribe(const StewardFile& steward, Admission& admission) {
  RETURN_IF_ERROR(SignAdmission(steward, admission));
  return DescribeAdmission(admission, steward.genesis);
}

// On a machine without a network: the file shows who the members are.
template <auto kRead, auto kWrite>
absl::StatusOr<ExitCode> SignAs(const Console& console, const std::string& file,
                                const std::string& steward_file, bool yes) {
  ASSIGN_OR_RETURN(auto proposal, kRead(file));
  ASSIGN_OR_RETURN(const StewardFile steward, ReadStewardFile(steward_file));
  ASSIGN_OR_RETURN(const Json shown, SignAndDescribe(steward, proposal));
  const std::string says = shown["says"], who = shown["who_must_sign"];
  for (const Json& warning : shown["warnings"]) console.Bad("warning: " + warning.get<std::string>());
  if (!yes) {
    RETURN_IF_ERROR(Confirm(console,
                            fmt::format("You sign for {}: {}. Compare new keys and digests with their owner "
                                        "first, by telephone.",
                                        steward.steward.agency, says),
                            "add --yes"));
  }
  RETURN_IF_ERROR(kWrite(file, proposal));
  console.Good(fmt::format("signed by the steward of {}: {}", steward.steward.agency, says));
  console.Line(who.empty()
                   ? fmt::format("  next: symbolon member submit {} --profile client.toml", file)
                   : fmt::format("  next: {}: symbolon member sign {} --steward steward.toml", who, file));
  console.Object(shown);
  return kOk;
}

absl::StatusOr<Json> DescribeFile(const std::string& file, const std::string& profile) {
  if (IsAdmissionFile(file)) {
    ASSIGN_OR_RETURN(const Admission admission, ReadAdmissionFile(file));
    ASSIGN_OR_RETURN(const MembersNow now, AskMembers(profile, Remark));
    return DescribeAdmission(admission, now.trust.genesis(), &now.trust);
  }
  ASSIGN_OR_RETURN(const ProposalFile proposal, ReadProposalFile(file));
  ASSIGN_OR_RETURN(const MembersNow now, AskMembers(profile, Remark));
  return DescribeProposal(proposal, now.trust.membership(), now.trust.genesis());
}

absl::StatusOr<ExitCode> Show(const Console& console, const std::string& file, const std::string& profile) {
  ASSIGN_OR_RETURN(const Json shown, DescribeFile(file, profile));
  SayProposal(console, shown);
  console.Line(
      fmt::format("  signed by     {}", fmt::join(shown["signed_by"].get<std::vector<std::string>>(), ", ")));
  for (const Json& warning : shown["warnings"]) console.Bad("warning: " + warning.get<std::string>());
  const std::string who = shown["who_must_sign"], problem = shown["problem"];
  if (problem.empty()) {
    console.Line("  next          " + (who.empty() ? "any operator or registrar may submit it" : who));
  } else {
    console.Bad("cannot be decided now: " + problem);
  }
  console.Object(shown);
  return kOk;
}

struct SubmitOptions {
  std::vector<std::string> files;
  std::string profile = "client.toml";
  int timeout_s = 120;
};

// With the signatures of all copies.
template <auto kRead>
auto ReadCopies(const std::vector<std::string>& files) -> decltype(kRead("")) {
  ASSIGN_OR_RETURN(auto proposal, kRead(files.front()));
  for (size_t i = 1; i < files.size(); ++i) {
    ASSIGN_OR_RETURN(const auto copy, kRead(files[i]));
    RETURN_IF_ERROR(Annotate(AddSignatures(copy, proposal), files[i]));
  }
  return proposal;
}

// Decisions for the ledger, in order.
struct ReadyDecisions {
  MembersNow now;
  std::vector<Bytes> decisions;
  std::vector<std::string> says;  // of each
};

absl::StatusOr<ReadyDecisions> ReadyAdmission(const SubmitOptions& o) {
  ASSIGN_OR_RETURN(const Admission admission, ReadCopies<ReadAdmissionFile>(o.files));
  ASSIGN_OR_RETURN(MembersNow now, AskMembers(o.profile, Remark));
  auto decisions = AssembleAdmission(admission, now.trust);
  if (!decisions.ok()) return Annotate(decisions.status(), o.files.front());
  ASSIGN_OR_RETURN(const Json shown, DescribeAdmission(admission, now.trust.genesis()));
  ReadyDecisions ready{std::move(now), *std::move(decisions), {}};
  for (const Json& step : shown["steps"]) ready.says.push_back(step["says"]);
  return ready;
}

absl::StatusOr<ReadyDecisions> ReadyProposal(const SubmitOptions& o) {
  const std::string& file = o.files.front();
  ASSIGN_OR_RETURN(const ProposalFile proposal, ReadCopies<ReadProposalFile>(o.files));
  ASSIGN_OR_RETURN(const ledger::Proposal decoded, proposal.Decode());
  ASSIGN_OR_RETURN(MembersNow now, AskMembers(o.profile, Remark));
  ASSIGN_OR_RETURN(const ledger::Membership members, MembersFor(proposal, now.trust.genesis()));
  const absl::StatusOr<Bytes> decision = AssembleDecision(proposal, members);
  if (!decision.ok() && members.version < now.trust.membership().version) {
    return absl::FailedPreconditionError(
        file + ": another decision came first, so more signatures do not help: propose anew");
  }
  if (!decision.ok()) {
    return absl::Status(decision.status().code(),
                        fmt::format("{}: {}; next: symbolon member sign {} --steward steward.toml", file,
                                    std::string(decision.status().message()), file));
  }
  RETURN_IF_ERROR(CheckNewAddress(now, decoded.action));
  return ReadyDecisions{
      std::move(now), {*decision}, {ledger::DescribeChange(decoded.action, *members.registry)}};
}

absl::StatusOr<ExitCode> Submit(const Console& console, const SubmitOptions& o) {
  ASSIGN_OR_RETURN(ReadyDecisions ready,
                   IsAdmissionFile(o.files.front()) ? ReadyAdmission(o) : ReadyProposal(o));
  DecisionResult result;
  for (size_t i = 0; i < ready.decisions.size(); ++i) {
    const auto next =
        SubmitDecision(*ready.now.client, ready.now.trust, ready.decisions[i], o.timeout_s * 1000,
                       [&](const std::string& what) { console.Note("waits for " + what); });
    if (!next.ok() && i > 0) {
      return Annotate(next.status(), fmt::format("step {} of {}, at which the same command goes on", i + 1,
                                                 ready.decisions.size()));
    }
    ASSIGN_OR_RETURN(result, next);
    console.Good(fmt::format("decided in entry {}{}: {}", result.entry_index,
                             result.existing ? " (before)" : "", ready.says[i]));
    if (!result.carried_out) break;  // the next one would be rejected
  }
  const std::string says = fmt::format("{}", fmt::join(ready.says, ". Then: "));
  if (result.shut_out) {
    console.Note(fmt::format("{} is let in no more: use the profile that takes its place", o.profile));
  }
  if (result.carried_out) {
    console.Good("carried out");
  } else {
    console.Bad(fmt::format("not carried out after {} s{}{}", o.timeout_s,
                            result.waits_for.empty() ? "" : "; the leader waits for ", result.waits_for));
    console.Line("  it goes on by itself; to give it up: symbolon member propose withdraw");
    if (ready.decisions.size() > 1)
      console.Line("  then run this command again, for the steps that are left");
  }
  console.Object({{"ok", result.carried_out},
                  {"says", says},
                  {"entry_index", result.entry_index},
                  {"existing", result.existing},
                  {"registry_version", result.registry_version},
                  {"carried_out", result.carried_out},
                  {"waits_for", result.waits_for}});
  return result.carried_out ? kOk : kNotVerified;
}

std::string_view KindInForce(const ledger::Membership& members, uint64_t number) {
  for (const ledger::Member& member : members.in_force.members) {
    if (member.number == number) return ledger::NodeKindName(member.kind);
  }
  return "none";
}

// How a kind of record can be looked up: "birth:strict", epochs, and who may ask for what how often.
Json ListLookups(const Console& console, const ledger::LookupRules& rules) {
  std::map<std::string, Json> kinds;
  const auto kind_of = [&](const auto& row) -> Json& {
    const identity::LookupProfile* const profile = identity::FindLookupProfile(row.profile);
    const identity::RecordType* const type = identity::FindRecordType(row.record_type, 1);
    return kinds[fmt::format("{}:{}", type == nullptr ? std::to_string(row.record_type) : type->name,
                             profile == nullptr ? std::to_string(row.profile) : profile->name)];
  };
  for (const ledger::LookupKey& key : rules.keys) kind_of(key)["epochs"].push_back(key.epoch);
  for (const ledger::LookupBudget& row : rules.budgets) {
    if (row.purpose == visas::kVisasOnlyPurpose) continue;
    kind_of(row)["budgets"].push_back({{"asker", row.asker.empty() ? "all" : row.asker},
                                       {"purpose", row.purpose},
                                       {"per_day", row.per_day}});
  }
  if (visas::IssuesOnlyVisas(rules))
    console.Line("    issues only visas, so posts do not ask it about passports");
  Json all = Json::object();
  for (auto& [kind, rows] : kinds) {
    std::vector<std::string> budgets;
    for (const Json& row : rows.value("budgets", Json::array())) {
      budgets.push_back(fmt::format("{} {} for {}", row["asker"].get<std::string>(),
                                    row["per_day"].get<uint32_t>(), row["purpose"].get<std::string>()));
    }
    console.Line(
        fmt::format("    look-up     {}, in a day: {}", kind,
                    budgets.empty() ? "nobody may ask" : fmt::format("{}", fmt::join(budgets, ", "))));
    all[kind] = std::move(rows);
  }
  return all;
}

constexpr size_t kDigits = 16;  // of a key or digest: people compare its beginning

// With the keys that count now.
Json ListAgencies(const Console& console, const ledger::Registry& registry) {
  Json agencies = Json::array();
  for (const ledger::Agency& agency : registry.agencies) {
    std::vector<std::string> issues, batch_keys, clients;
    for (const uint16_t type : agency.record_types) {
      for (const ledger::RecordType& known : ledger::kRecordTypes) {
        if (known.number == type) issues.emplace_back(known.name);
      }
    }
    const ledger::Agency terms = TermsOf(agency);
    for (const ledger::BatchKey& key : terms.batch_keys) {
      batch_keys.push_back(fmt::format("{} {}", key.id, ToHex(View(key.key)).substr(0, kDigits)));
    }
    for (const ledger::ClientCertificate& client : agency.clients) {
      clients.push_back(
          fmt::format("{} {}", ledger::RoleName(client.role), ToHex(client.spki).substr(0, kDigits)));
    }
    const std::string authority = ToHex(Sha256(agency.ca_certificate)).substr(0, kDigits);
    const std::string_view standing = ledger::StandingName(agency.standing);
    console.Line(fmt::format("  {:<16} {:<10} {}: {}", agency.id, standing, agency.display_name,
                             fmt::join(issues, ", ")));
    console.Line(fmt::format("    authority   {}", authority));
    console.Line(fmt::format("    batch keys  {}", fmt::join(batch_keys, ", ")));
    console.Line(fmt::format("    clients     {}", fmt::join(clients, ", ")));
    const Json lookups = ListLookups(console, agency.lookup);
    agencies.push_back({{"id", agency.id},
                        {"name", agency.display_name},
                        {"standing", standing},
                        {"issues", issues},
                        {"authority", authority},
                        {"ca_certificate", api::CertificatePem(agency.ca_certificate).value_or("")},
                        {"batch_keys", batch_keys},
                        {"clients", clients},
                        {"visas_only", visas::IssuesOnlyVisas(agency.lookup)},
                        {"lookups", lookups}});
  }
  return agencies;
}

absl::StatusOr<ExitCode> List(const Console& console, const std::string& profile) {
  ASSIGN_OR_RETURN(const MembersNow now, AskMembers(profile, Remark));
  const ledger::Membership& members = now.trust.membership();
  const ledger::Registry& registry = *members.registry;
  console.Line(
      fmt::format("version {} of the registry, decided in entry {}, configuration in force since entry {}",
                  members.version, members.decided_at, members.in_force_at));
  const Json agencies = ListAgencies(console, registry);
  Json nodes = Json::array(), stewards = Json::array();
  console.Line("nodes and their numbers");
  for (const auto& ref : registry.nodes()) {
    const ledger::Node& node = *ref.node;
    const std::string_view decided = ledger::NodeKindName(node.kind),
                           in_force = KindInForce(members, node.number);
    const bool same = decided == in_force || (decided == "removed" && in_force == "none");
    console.Line(fmt::format("  {:>4} {:<16} {:<10} {}{}", node.number, node.name, decided, node.address,
                             same ? "" : fmt::format("  (in force: {})", in_force)));
    nodes.push_back({{"number", node.number},
                     {"name", node.name},
                     {"agency", ref.agency->id},
                     {"address", node.address},
                     {"decided", decided},
                     {"in_force", in_force}});
  }
  console.Line(fmt::format("{} of the voters may lie", members.in_force.liars));
  console.Line(
      fmt::format("{} of these {} stewards decide", registry.steward_threshold, registry.stewards.size()));
  for (const ledger::Steward& steward : registry.stewards) {
    const std::string key = ToHex(View(steward.key)).substr(0, kDigits);
    console.Line(fmt::format("  {:<21} {}", fmt::format("{}/{}", steward.agency, steward.key_id), key));
    stewards.push_back({{"agency", steward.agency}, {"key_id", steward.key_id}, {"key", key}});
  }
  const Digest& agreement = now.trust.genesis().agreement;
  const std::string agreed = agreement == Digest{} ? "" : ToHex(agreement);
  if (!agreed.empty()) console.Line("the genesis names an agreement with the SHA-256 " + agreed);
  if (!members.IsCarriedOut()) {
    console.Bad(fmt::format("a change is under way{}{}",
                            now.state.waits_for.empty() ? "" : "; the leader waits for ",
                            now.state.waits_for));
  }
  console.Object({{"ok", true},
                  {"registry_version", members.version},
                  {"registry_digest", ToHex(members.registry_digest)},
                  {"decided_at", members.decided_at},
                  {"in_force_at", members.in_force_at},
                  {"carried_out", members.IsCarriedOut()},
                  {"waits_for", now.state.waits_for},
                  {"agencies", agencies},
                  {"nodes", nodes},
                  {"liars_tolerable", members.in_force.liars},
                  {"steward_threshold", registry.steward_threshold},
                  {"stewards", stewards},
                  {"agreement", agreed}});
  return kOk;
}

absl::StatusOr<ExitCode> Trust(const Console& console, const std::string& profile_file,
                               const std::string& out, const std::string& list) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file, Remark));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile, *client));
  if (!trust.date()) return absl::UnavailableError("no head is final yet: ask again");
  RETURN_IF_ERROR(RenewTrustFile(out, trust));
  const std::string date = TimeText(trust.date()->time_ms);
  const uint64_t version = trust.membership().version;
  console.Good(fmt::format("trust bundle in {}: version {} of the registry, as of {}", out, version, date));
  if (!list.empty()) {
    RETURN_IF_ERROR(files::WriteFileAtomically(list + ".pem", documents::TrustListPem(trust)));
    RETURN_IF_ERROR(files::WriteFileAtomically(list + ".json", documents::TrustListJson(trust)));
    console.Good(fmt::format("who issues what, for software of others, in {}.pem and {}.json", list, list));
  }
  console.Object({{"ok", true}, {"trust", out}, {"registry_version", version}, {"as_of", date}});
  return kOk;
}

absl::StatusOr<ExitCode> Renew(const Console& console, const std::string& profile, const std::string& steward,
                               const KeyRenewal& how) {
  ASSIGN_OR_RETURN(const RenewedKey renewed, RenewBatchKey(profile, steward, Remark, how));
  if (renewed.entry_index != 0)
    console.Good(fmt::format("decided in entry {}. Valid no more: key {}", renewed.entry_index,
                             fmt::join(renewed.old_ids, ", ")));
  console.Good(how.only_prepares
                   ? fmt::format("batch key {} is prepared. The old key stays valid", renewed.new_id)
                   : fmt::format("the office signs with batch key {} alone from now on", renewed.new_id));
  console.Line(fmt::format("  every other server of this office needs a copy of {}, beside its old key",
                           renewed.file));
  if (how.only_prepares)
    console.Line(fmt::format("  then: symbolon member renew-key --activate {}", renewed.new_id));
  console.Object(
      {{"ok", true}, {"old_keys", renewed.old_ids}, {"new_key", renewed.new_id}, {"file", renewed.file}});
  return kOk;
}

std::string DiskSpaceText(uint64_t bytes) {
  auto amount = static_cast<double>(bytes) / 1000;
  for (const char* const unit : {"kB", "MB", "GB"}) {
    if (amount < 1000) return fmt::format("{:.1f} {}", amount, unit);
    amount /= 1000;
  }
  return fmt::format("{:.1f} TB", amount);
}

// Returns the price as JSON, too.
absl::StatusOr<Json> SayPriceOfRotation(const Console& console, const std::string& profile) {
  const OfficeOptions office{.profile = profile, .needs_vault = false};
  ASSIGN_OR_RETURN(const auto price, Session(console, office).Call(app::EstimateRotation{}));
  console.Line(
      fmt::format("A rotation adds about {} to the disk of every member's nodes and mirrors, for ever.",
                  DiskSpaceText(price.disk_bytes)));
  console.Line(fmt::format("  records: {}, batches: {}, new keys: {}, new tags: about {}", price.records,
                           price.batches, price.keys, price.tags));
  console.Line(
      fmt::format("  `symbolon records tag` will take about {} here.", AgeText(1000 * price.seconds)));
  if (price.has_other_offices)
    console.Line(
        "  This counts one vault. Each other office adds its own part: symbolon member lookup-keys "
        "--next-epoch --check");
  return app::ReplyJson(price);
}

absl::StatusOr<ExitCode> CheckRotation(const Console& console, const std::string& profile) {
  ASSIGN_OR_RETURN(const Json price, SayPriceOfRotation(console, profile));
  console.Object({{"ok", true}, {"rotation", price}});
  return kOk;
}

absl::StatusOr<ExitCode> Lookups(const Console& console, const std::string& profile,
                                 const std::string& steward, const LookupChange& change, bool yes) {
  // A rotation after a theft must not depend on its estimate.
  const absl::StatusOr<Json> price = change.next_epoch ? SayPriceOfRotation(console, profile) : Json();
  if (!price.ok())
    Remark("warning: the cost of the rotation is not known: " + std::string(price.status().message()));
  Json warnings = Json::array();
  const auto on_open = [&](const OpenQuotas& open, bool are_new) {
    Remark(fmt::format("warning: {} {}", open.what, open.remedy));
    warnings.push_back({{"reason", OpenQuotas::kReason}, {"what", open.what}, {"remedy", open.remedy}});
    if (!are_new || yes || !IsPersonThere(console)) return absl::OkStatus();
    return Confirm(console, "Open these records to every agency?", "add --yes");
  };
  ASSIGN_OR_RETURN(const LookupChanged changed, ChangeLookups(profile, steward, change, Remark, on_open));
  if (changed.entry_index != 0) console.Good(fmt::format("decided in entry {}", changed.entry_index));
  const Json lookups = ListLookups(console, changed.rules);
  if (changed.new_seed) {
    console.Line(fmt::format(
        "  next: copy {} to the agency's node ([lookup] in node.toml), and start the node again. It "
        "makes the tags that people are found by",
        changed.seed_file));
  }
  console.Line("  then: symbolon records tag, so that what was published before is found, too");
  Json reply = {
      {"ok", true}, {"lookups", lookups}, {"seed", changed.seed_file}, {"new_seed", changed.new_seed}};
  reply["warnings"] = warnings;
  if (change.next_epoch) reply["rotation"] = price.value_or(Json());
  console.Object(reply);
  return kOk;
}

}  // namespace

void AddMember(CLI::App& app, Context& context) {
  CLI::App* member =
      app.add_subcommand("member", "Governance: propose, sign, submit and list membership changes");
  member->require_subcommand(1);
  AddPropose(*member, context);

  auto file = std::make_shared<std::string>();
  auto steward = std::make_shared<std::string>("steward.toml");
  CLI::App* sign = member->add_subcommand("sign", "Sign a proposal as steward");
  sign->add_option("FILE", *file, "The proposal; the signature is added to it")->required();
  sign->add_option("--steward", *steward, "steward.toml: agency, key_id, key and genesis")
      ->capture_default_str();
  auto yes = std::make_shared<bool>(false);
  sign->add_flag("--yes", *yes, "Sign without being asked");
  OnRun(sign, context, [=](const Console& console) {
    return IsAdmissionFile(*file)
               ? SignAs<ReadAdmissionFile, WriteAdmissionFile>(console, *file, *steward, *yes)
               : SignAs<ReadProposalFile, WriteProposalFile>(console, *file, *steward, *yes);
  });

  auto profile = std::make_shared<std::string>("client.toml");
  CLI::App* show = member->add_subcommand("show", "Show what a proposal changes, and who has signed it");
  show->add_option("FILE", *file, "The proposal")->required();
  show->add_option("--profile", *profile, "Client profile of any role")->capture_default_str();
  OnRun(show, context, [=](const Console& console) { return Show(console, *file, *profile); });

  auto options = std::make_shared<SubmitOptions>();
  CLI::App* submit =
      member->add_subcommand("submit", "Submit a signed proposal, and wait until it takes effect");
  submit
      ->add_option("FILE", options->files,
                   "The proposal with its signatures, or several copies that stewards signed")
      ->required();
  submit->add_option("--profile", options->profile, "Operator's or registrar's client profile")
      ->capture_default_str();
  submit->add_option("--timeout", options->timeout_s, "Seconds to wait")->capture_default_str();
  OnRun(submit, context, [=](const Console& console) { return Submit(console, *options); });

  CLI::App* renew =
      member->add_subcommand("renew-key", "Rotate the office's batch key; run it again if it is interrupted");
  renew->add_option("--profile", *profile, "Registrar's client profile")->capture_default_str();
  renew->add_option("--steward", *steward, "steward.toml of the agency")->capture_default_str();
  auto how = std::make_shared<KeyRenewal>();
  renew->add_option("--token", how->token,
                    "pkcs11: URI of a token for the new key (default: where the old one is)");
  renew->add_flag("--prepare", how->only_prepares,
                  "Only make the new key, so that you can copy it to the other servers first");
  renew->add_option("--activate", how->prepared, "Number of the prepared key that replaces the old one now")
      ->check(CLI::PositiveNumber)
      ->excludes("--prepare", "--token");
  OnRun(renew, context, [=](const Console& console) { return Renew(console, *profile, *steward, *how); });

  auto change = std::make_shared<LookupChange>();
  CLI::App* lookup = member->add_subcommand(
      "lookup-keys", "Enable look-ups in your records, set daily quotas, and rotate their keys");
  lookup->add_option("--profile", *profile, "Registrar's client profile")->capture_default_str();
  lookup->add_option("--steward", *steward, "steward.toml of the agency")->capture_default_str();
  lookup->add_option(
      "--budget", change->budgets,
      "Daily quota as ASKER:TYPE:PROFILE:PURPOSE:PER_DAY, such as UNHCR-REG:birth:strict:registration:200; "
      "\"all\" means every asker, type or default look-up profile, and 0 refuses");
  lookup->add_option("--add", change->add,
                     "Enable TYPE:PROFILE, also a non-default one such as birth:birth_year_only");
  lookup->add_option("--remove", change->remove, "Disable TYPE:PROFILE");
  lookup->add_flag("--next-epoch", change->next_epoch,
                   "Start a key rotation: say what it costs, and add new keys beside the old ones");
  auto only_checks = std::make_shared<bool>(false);
  lookup->add_flag("--check", *only_checks, "Dry run: only say what the rotation costs")
      ->needs("--next-epoch");
  lookup->add_flag("--end-old", change->end_old,
                   "Retire the old keys; combine with --next-epoch if they were stolen");
  lookup->add_flag_function(
      "--visas-only,!--no-visas-only", [change](int64_t said) { change->visas_only = said > 0; },
      "Declare that the agency has no passports or cards, so that posts do not ask it about them");
  lookup->add_flag("--yes", *yes,
                   "Do not ask before a quota opens protection statuses or deaths to every agency");
  OnRun(lookup, context, [=](const Console& console) {
    return *only_checks ? CheckRotation(console, *profile)
                        : Lookups(console, *profile, *steward, *change, *yes);
  });

  CLI::App* list = member->add_subcommand(
      "list", "List the members, verified against the genesis and the stewards' decisions");
  list->add_option("--profile", *profile, "Client profile of any role")->capture_default_str();
  OnRun(list, context, [=](const Console& console) { return List(console, *profile); });

  auto out = std::make_shared<std::string>();
  CLI::App* trust = member->add_subcommand("trust", "Write a dated trust bundle for offline verifiers");
  trust->add_option("--profile", *profile, "Client profile of any role")->capture_default_str();
  trust->add_option("--out", *out, "File to write, trust.json")->required();
  auto issuers = std::make_shared<std::string>();
  trust->add_option("--list", *issuers,
                    "Also write a trust list for third-party software: this name with .pem and .json");
  OnRun(trust, context, [=](const Console& console) { return Trust(console, *profile, *out, *issuers); });
}

}  // namespace symbolon::cli
