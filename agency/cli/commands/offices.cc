// `symbolon network add-office|register-offices|list-offices|stop-office|take-over-office`.

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "app/admin/backups.h"
#include "base/status_macros.h"
#include "base/utf8.h"
#include "cli/commands/command.h"
#include "cli/confirm.h"
#include "client/offices/registration.h"
#include "client/profile/ownership.h"
#include "files/atomic_file.h"
#include "ledger/members/genesis.h"
#include "provision/certificates.h"
#include "provision/office_folder.h"

namespace symbolon::cli {
namespace {

constexpr char kOfficePrefix[] = "office-";
constexpr char kClosedPrefix[] = "closed-";
constexpr size_t kMaxNamesFile = 1 << 20;

struct OfficesOptions {
  std::string network;
  std::string agency;
  std::string name;
  std::vector<std::string> names;
  std::string names_file;
  std::vector<std::string> requests;
  std::string certificate;
  std::string token;
  std::string steward;
  std::string vault;
  std::string passphrase_file;
  bool replace = false;
  bool yes = false;
};

absl::Status CheckAgencyId(const OfficesOptions& o) {
  if (ledger::IsAgencyId(o.agency)) return absl::OkStatus();
  return absl::InvalidArgumentError(fmt::format(
      "{}: an agency's id is a country and a name in capital letters, such as THA-DOPA", o.agency));
}

ClientAdmin ClientAdminFor(const OfficesOptions& o) {
  ClientAdmin admin = ClientAdminIn(o.network, o.agency);
  if (!o.steward.empty()) admin.steward_file = o.steward;
  admin.note = Remark;
  return admin;
}

// On a training network, those of all agencies.
std::vector<std::string> StewardFilesIn(const Path& network) {
  std::vector<std::string> stewards;
  std::error_code ignored;
  for (const auto& agency : std::filesystem::directory_iterator(network, ignored)) {
    for (const auto& folder : std::filesystem::directory_iterator(agency.path(), ignored)) {
      const Path file = folder.path() / "steward.toml";
      if (files::FileExists(file)) stewards.push_back(file);
    }
  }
  std::ranges::sort(stewards);
  return stewards;
}

absl::StatusOr<OfficeAdmin> OpenOfficeAdmin(const OfficesOptions& o, bool issues) {
  RETURN_IF_ERROR(CheckAgencyId(o));
  OfficeAdminFiles files{o.agency, Path(o.network) / o.agency / "offices", ClientAdminFor(o),
                         StewardFilesIn(o.network)};
  if (!files::FileExists(files.clients.profile_file)) {
    return absl::NotFoundError(fmt::format(
        "{} has no profile of {}: run this where the agency keeps its keys", o.network, o.agency));
  }
  const Path authority = AuthorityDir(o.network, o.agency);
  if (issues && files::FileExists(authority / "ca.key")) {
    ASSIGN_OR_RETURN(files.clients.authority, ReadAuthority(authority));
  }
  return OfficeAdmin::Open(std::move(files));
}

// `then`: what follows a decision that is still to be made.
Json TellDecision(const Console& console, const OfficeAdmin& admin, const OfficeDecision& decision,
                  const char* then) {
  for (const std::string& warning : decision.warnings) console.Bad("warning: " + warning);
  Json says = {{"ok", true},
               {"agency", admin.agency().id},
               {"decided", decision.proposal.empty()},
               {"warnings", decision.warnings}};
  if (decision.entry_index != 0) {
    console.Good(fmt::format("decided in entry {}", decision.entry_index));
    says["entry_index"] = decision.entry_index;
  }
  if (decision.proposal.empty()) return says;
  console.Doubtful("not decided yet; the proposal is in " + decision.proposal);
  console.Line(fmt::format("  next: {}: symbolon member sign {} --steward steward.toml",
                           decision.who_must_sign, decision.proposal));
  console.Line(fmt::format("  then: symbolon member submit {} --profile {}{}", decision.proposal,
                           admin.files().clients.profile_file, then));
  says.update({{"proposal", decision.proposal}, {"who_must_sign", decision.who_must_sign}});
  return says;
}

void WarnOfOldPrograms(const Console& console, const OfficeAdmin& admin) {
  if (HasOffices(admin.agency())) return;
  console.Note(
      "The agency's nodes and its first office must run this version of Symbolon. An older one takes the "
      "other "
      "offices' records for lost ones, and --revoke-lost would revoke them.");
}

// For one office, its fields stand at the top as well.
void TellOffices(const Console& console, Json says, const Json& offices) {
  if (offices.size() == 1) says.update(offices[0]);
  says["offices"] = offices;
  console.Object(says);
}

absl::StatusOr<Json> FinishOffice(const Console& console, const OfficeFolder& folder,
                                  const std::string& certificate, uint32_t key_id, const std::string& vault) {
  RETURN_IF_ERROR(folder.Finish(certificate, key_id, vault));
  const uint32_t number = ledger::OfficeOfKey(key_id);
  console.Good(fmt::format("office {}, {}: --profile {}", number, folder.name(), folder.profile_file()));
  return Json{
      {"office", number}, {"name", folder.name()}, {"key_id", key_id}, {"profile", folder.profile_file()}};
}

// Where the agency keeps its keys. The ledger may have those of a folder since an earlier call.
absl::StatusOr<ExitCode> AddOfficesHere(const Console& console, const OfficesOptions& o, OfficeAdmin& admin,
                                        std::vector<OfficeFolder>& folders) {
  std::vector<std::string> names, requests;
  for (const OfficeFolder& folder : folders) {
    if (!folder.has_keys()) names.push_back(folder.name());
  }
  RETURN_IF_ERROR(admin.CheckNames(names, o.replace));
  WarnOfOldPrograms(console, admin);
  for (OfficeFolder& folder : folders) {
    RETURN_IF_ERROR(folder.MakeKeys(o.token));
    const ledger::BatchKey* const key = FindKeyOnLedger(admin.agency(), folder.batch_key());
    if (key == nullptr || key->valid_until != ledger::kOpenEnd) requests.push_back(folder.request_file());
  }
  OfficeDecision decision;
  if (!requests.empty()) {
    ASSIGN_OR_RETURN(const std::vector<NewOffice> planned, admin.Plan(requests, o.replace));
    ASSIGN_OR_RETURN(decision, admin.Register(planned));
  }
  const Json says = TellDecision(console, admin, decision, ", and run this command again");
  Json offices = Json::array();
  for (const OfficeFolder& folder : folders) {
    const ledger::BatchKey* const key = FindKeyOnLedger(admin.agency(), folder.batch_key());
    if (key == nullptr) continue;
    ASSIGN_OR_RETURN(
        Json office,
        FinishOffice(console, folder, RosterFile(admin.files().roster, key->id, "crt"), key->id, o.vault));
    offices.push_back(std::move(office));
  }
  if (o.replace && o.vault.empty() && !offices.empty())
    console.Line("  next: symbolon records restore BACKUP, with this profile");
  TellOffices(console, says, offices);
  return kOk;
}

absl::StatusOr<ExitCode> RequestOffices(const Console& console, const OfficesOptions& o,
                                        std::vector<OfficeFolder>& folders) {
  ASSIGN_OR_RETURN(const Bytes bytes, files::ReadWholeFile(GenesisFile(o.network), kMaxGenesisBytes));
  const auto genesis = ledger::DecodeGenesis(bytes);
  if (!genesis.ok()) return Annotate(genesis.status(), GenesisFile(o.network).string());
  if (genesis->registry.FindAgency(o.agency) == nullptr) {
    // Beside the keys of a whole network, an agency without a folder is a slip of the pen.
    if (!StewardFilesIn(o.network).empty()) {
      return absl::NotFoundError(fmt::format("{} has no agency {}", o.network, o.agency));
    }
    console.Doubtful(o.agency +
                     " is no founder of this network: check its spelling, unless it has joined later");
  }
  Json offices = Json::array();
  for (OfficeFolder& folder : folders) {
    RETURN_IF_ERROR(folder.MakeKeys(o.token));
    const std::string fingerprint = FingerprintOf(folder.batch_key());
    console.Good(fmt::format("the request of {} is {}; its key is {}", folder.name(), folder.request_file(),
                             fingerprint));
    offices.push_back({{"name", folder.name()}, {"request", folder.request_file()}, {"key", fingerprint}});
  }
  console.Line(fmt::format(
      "  next: send it to {0}, which asks you for the key and runs: symbolon network register-offices "
      "NET FILE --agency {0}{1}",
      o.agency, o.replace ? " --replace" : ""));
  console.Line("  then: run this command again, with --certificate and the file that comes back");
  TellOffices(console, {{"ok", true}, {"agency", o.agency}, {"decided", false}}, offices);
  return kOk;
}

absl::StatusOr<std::vector<OfficeFolder>> WantedOfficeFolders(const OfficesOptions& o) {
  std::vector<std::string> names = o.names;
  if (!o.names_file.empty()) {
    ASSIGN_OR_RETURN(std::string text, files::ReadWholeFile(o.names_file, kMaxNamesFile));
    if (text.starts_with("\xef\xbb\xbf")) text.erase(0, 3);
    for (const auto line : absl::StrSplit(text, '\n', absl::SkipWhitespace()))
      names.emplace_back(absl::StripAsciiWhitespace(line));
  }
  if (names.empty())
    return absl::InvalidArgumentError("name the office with --name, or many with --names FILE");
  if (names.size() >= kMaxBatchKeys) {
    return absl::InvalidArgumentError(
        fmt::format("{} offices are too many: an agency can have at most {} batch keys, ended ones included",
                    names.size(), kMaxBatchKeys));
  }
  std::vector<OfficeFolder> folders;
  std::set<std::string> seen;
  for (const std::string& name : names) {
    ASSIGN_OR_RETURN(OfficeFolder folder, OfficeFolder::At(o.network, o.agency, name, kOfficePrefix));
    if (!seen.insert(folder.profile_file()).second) {
      return absl::InvalidArgumentError(
          fmt::format("\"{}\" is given twice, or differs from another name only in punctuation", name));
    }
    folders.push_back(std::move(folder));
  }
  return folders;
}

absl::StatusOr<ExitCode> AddOfficesTo(const Console& console, const OfficesOptions& o) {
  RETURN_IF_ERROR(CheckAgencyId(o));
  // First, because it waits for others who may be making the same folders.
  std::optional<OfficeAdmin> admin;
  if (o.certificate.empty() && (!o.steward.empty() || files::FileExists(ClientAdminFor(o).steward_file))) {
    ASSIGN_OR_RETURN(admin, OpenOfficeAdmin(o, /*issues=*/true));
  }
  ASSIGN_OR_RETURN(std::vector<OfficeFolder> folders, WantedOfficeFolders(o));
  if (admin) return AddOfficesHere(console, o, *admin, folders);
  if (o.certificate.empty()) return RequestOffices(console, o, folders);
  if (folders.size() != 1)
    return absl::InvalidArgumentError("a certificate is for one office: give one --name");
  ASSIGN_OR_RETURN(const uint32_t key_id, folders[0].AskKeyId(o.certificate));
  ASSIGN_OR_RETURN(const Json office, FinishOffice(console, folders[0], o.certificate, key_id, ""));
  TellOffices(console, {{"ok", true}, {"agency", o.agency}, {"decided", true}}, Json::array({office}));
  return kOk;
}

absl::StatusOr<ExitCode> RegisterRequests(const Console& console, const OfficesOptions& o) {
  ASSIGN_OR_RETURN(OfficeAdmin admin, OpenOfficeAdmin(o, /*issues=*/true));
  ASSIGN_OR_RETURN(const std::vector<NewOffice> planned, admin.Plan(o.requests, o.replace));
  WarnOfOldPrograms(console, admin);
  if (!o.yes) {
    for (const NewOffice& office : planned) {
      console.Line(fmt::format("  {}  {}{}", FingerprintOf(office.request.batch_key), office.request.name,
                               office.replaces ? ", whose present key and client end" : ""));
    }
    RETURN_IF_ERROR(Confirm(
        console,
        fmt::format(
            "These keys will publish in the name of {}. Compare each with its office first, by telephone.",
            o.agency),
        "add --yes"));
  }
  ASSIGN_OR_RETURN(const OfficeDecision decision, admin.Register(planned));
  Json offices = Json::array();
  for (const NewOffice& office : planned) {
    const uint32_t number = ledger::OfficeOfKey(office.key_id);
    const std::string certificate = RosterFile(admin.files().roster, office.key_id, "crt");
    console.Good(fmt::format("office {}, {}: send it {}", number, office.request.name, certificate));
    offices.push_back({{"office", number},
                       {"name", office.request.name},
                       {"key_id", office.key_id},
                       {"certificate", certificate}});
  }
  TellOffices(console, TellDecision(console, admin, decision, ""), offices);
  return kOk;
}

absl::StatusOr<ExitCode> ShowOffices(const Console& console, const OfficesOptions& o) {
  ASSIGN_OR_RETURN(const OfficeAdmin admin, OpenOfficeAdmin(o, /*issues=*/false));
  Json offices = Json::array(), warnings = Json::array();
  for (const ListedOffice& office : admin.List()) {
    const std::string key = FingerprintOf(office.key);
    console.Line(fmt::format("{:>4}  {:<8} key {:<7} {}  {}{}", office.number, StateName(office.state),
                             office.key_id, key, office.name,
                             office.number == 0 ? " (the first office)" : ""));
    offices.push_back({{"office", office.number},
                       {"name", office.name},
                       {"state", StateName(office.state)},
                       {"key_id", office.key_id},
                       {"key", key}});
  }
  const size_t used = admin.agency().batch_keys.size();
  console.Line(fmt::format("{} of {} batch keys are used, ended ones included", used, kMaxBatchKeys));
  ASSIGN_OR_RETURN(const std::string warning, CheckRoomForKeys(admin.agency(), 0));
  if (!warning.empty()) {
    console.Bad("warning: " + warning);
    warnings.push_back(warning);
  }
  console.Object({{"ok", true},
                  {"offices", offices},
                  {"keys_used", used},
                  {"keys_limit", kMaxBatchKeys},
                  {"warnings", warnings}});
  return kOk;
}

absl::StatusOr<ExitCode> StopOneOffice(const Console& console, const OfficesOptions& o) {
  ASSIGN_OR_RETURN(OfficeAdmin admin, OpenOfficeAdmin(o, /*issues=*/false));
  ASSIGN_OR_RETURN(const ListedOffice office, admin.Find(o.name));
  if (!o.yes) {
    RETURN_IF_ERROR(Confirm(
        console,
        fmt::format("The key and the client of office {}, {}, will end for ever. Its records stay valid.",
                    office.number, office.name),
        "add --yes"));
  }
  ASSIGN_OR_RETURN(const OfficeDecision decision, admin.Stop(office));
  Json says = TellDecision(console, admin, decision, "");
  if (decision.proposal.empty())
    console.Good(fmt::format("office {}, {}, is stopped", office.number, office.name));
  console.Line("  This does not end its document signer. If that was stolen: symbolon signer revoke");
  says.update({{"office", office.number}, {"name", office.name}, {"stopped", decision.proposal.empty()}});
  console.Object(says);
  return decision.proposal.empty() ? kOk : kNotVerified;
}

// Before the decision, which uses up a key.
absl::Status CheckVaultOf(const Console& console, const OfficesOptions& o, const OfficeAdmin& admin,
                          uint32_t number) {
  const OfficeOptions options{.passphrase_file = o.passphrase_file};
  ASSIGN_OR_RETURN(const auto vault, Session(console, options).Call(app::IdentifyVault{o.vault}));
  if (!vault.first_attestation) return absl::OkStatus();
  const absl::Status own =
      CheckPublishedBy(admin.client(), vault.first_attestation->value(), o.agency, number);
  return absl::IsFailedPrecondition(own)
             ? Annotate(own, fmt::format("{} is not the vault of {}", o.vault, o.name))
             : own;
}

absl::StatusOr<ExitCode> TakeOver(const Console& console, OfficesOptions o) {
  ASSIGN_OR_RETURN(OfficeAdmin admin, OpenOfficeAdmin(o, /*issues=*/true));
  ASSIGN_OR_RETURN(const ListedOffice office, admin.Find(o.name));
  const Path beside = Path(OfficeFolder::FolderName(o.name, kOfficePrefix)) / "records.vault";
  if (!o.vault.empty()) {
    if (!IsUtf8(o.vault) || !files::FileExists(o.vault))
      return absl::NotFoundError("there is no vault " + o.vault);
    o.vault = std::filesystem::absolute(o.vault);
    RETURN_IF_ERROR(CheckVaultOf(console, o, admin, office.number));
  } else if (files::FileExists(Path(o.network) / o.agency / beside)) {
    o.vault = ".." / beside;
  }
  std::vector<OfficeFolder> folders;
  ASSIGN_OR_RETURN(OfficeFolder folder, OfficeFolder::At(o.network, o.agency, o.name, kClosedPrefix));
  folders.push_back(std::move(folder));
  if (!o.yes && office.state == ListedOffice::State::kActive) {
    RETURN_IF_ERROR(
        Confirm(console,
                fmt::format("Office {}, {}, is still active. Its key and its client will end for ever.",
                            office.number, office.name),
                "add --yes"));
  }
  o.replace = true;
  return AddOfficesHere(console, o, admin, folders);
}

}  // namespace

void AddOffices(CLI::App& app, Context& context) {
  CLI::App* network = app.get_subcommand("network");
  auto o = std::make_shared<OfficesOptions>();
  const auto add = [&](const char* name, const char* help, auto run) {
    CLI::App* command = network->add_subcommand(name, help);
    command->add_option("DIR", o->network, "Network directory")->required();
    command->add_option("--agency", o->agency, "Agency id, such as THA-DOPA")->required();
    OnRun(command, context, [o, run](const Console& console) { return run(console, *o); });
    return command;
  };
  constexpr char kToken[] = "pkcs11: URI of a token on which the batch key is made";
  constexpr char kReplace[] = "Give an office new keys, under its old number";
  constexpr char kName[] = "Office, as list-offices names it";

  CLI::App* office =
      add("add-office", "Create an office with its own batch key, profile and vault", AddOfficesTo);
  office->add_option("--name", o->names, "Name of the office; may be repeated")->allow_extra_args(false);
  office->add_option("--names", o->names_file, "File with one name on each line");
  office->add_option("--token", o->token, kToken);
  office->add_option("--certificate", o->certificate,
                     "The agency's answer to the request; completes the profile");
  office->add_flag("--replace", o->replace, kReplace);

  CLI::App* requests =
      add("register-offices", "Register the requests of offices in one decision", RegisterRequests);
  requests->add_option("REQUEST", o->requests, "Files that add-office wrote")->required();
  requests->add_flag("--replace", o->replace, kReplace);

  add("list-offices", "List an agency's offices, and how many batch keys it has used", ShowOffices);

  CLI::App* stop = add("stop-office", "End an office's batch key and revoke its client", StopOneOffice);
  stop->add_option("--name", o->name, kName)->required();

  CLI::App* take =
      add("take-over-office", "Create a key and a profile for the vault of a closed office", TakeOver);
  take->add_option("--name", o->name, kName)->required();
  take->add_option("--vault", o->vault,
                   "Its records.vault, with the key file beside it (default: in its directory in DIR)");
  take->add_option("--passphrase-file", o->passphrase_file,
                   "File with that vault's passphrase, if it has one (default: asks)");
  take->add_option("--token", o->token, kToken);

  for (CLI::App* command : {office, requests, stop, take}) {
    command->add_option("--steward", o->steward, "steward.toml of the agency (default: in DIR)");
    if (command != office) command->add_flag("--yes", o->yes, "Do not ask");
  }
}

}  // namespace symbolon::cli
