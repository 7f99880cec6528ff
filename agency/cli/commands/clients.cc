#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <map>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/commands/command.h"
#include "client/governance/client_book.h"
#include "client/offices/roster.h"
#include "client/profile/profile.h"
#include "files/atomic_file.h"
#include "ledger/members/genesis.h"
#include "provision/certificates.h"
#include "provision/client_folder.h"

namespace symbolon::cli {
namespace {

struct ClientArguments {
  std::string network, agency, role, name, steward, profile, authority, out, genesis = "genesis";
  std::vector<std::string> words;  // files or names
  int days = kNamedClientDays;
  bool distrust_former = false;
};

absl::StatusOr<ClientWish> WishOf(const ClientArguments& a) {
  ASSIGN_OR_RETURN(const ledger::Role role, ClientRoleNamed(a.role));
  return ClientWish{a.agency, role, a.name};
}

absl::StatusOr<ClientAdmin> AdminOf(const ClientArguments& a, bool issues = false) {
  if (!ledger::IsAgencyId(a.agency) || !files::FileExists(Path(a.network) / a.agency)) {
    return absl::NotFoundError(fmt::format("{} has no folder of an agency {}", a.network, a.agency));
  }
  ClientAdmin admin = ClientAdminIn(a.network, a.agency);
  admin.note = Remark;
  if (!a.steward.empty()) admin.steward_file = a.steward;
  if (!a.profile.empty()) admin.profile_file = a.profile;
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(admin.profile_file));
  if (profile.agency != a.agency) {
    return absl::InvalidArgumentError(
        fmt::format("{} is a profile of {}, not of {}", admin.profile_file, profile.agency, a.agency));
  }
  const Path authority = a.authority.empty() ? AuthorityDir(a.network, a.agency) : Path(a.authority);
  if (issues && (!a.authority.empty() || files::FileExists(authority / "ca.key"))) {
    ASSIGN_OR_RETURN(admin.authority, ReadAuthority(authority));
  }
  return admin;
}

Json ClientAsJson(const NamedClient& client) {
  return {{"name", client.name},
          {"role", std::string(ledger::RoleName(client.role))},
          {"key", ToHex(client.key)},
          {"revoked", client.revoked},
          {"expires", client.expires_s == 0 ? Json(nullptr) : Json(TimeText(client.expires_s * 1000))}};
}

// Says which nodes have the list. `more` goes into the JSON object.
ExitCode ReportClients(const Console& console, const ClientsResult& result,
                       const Json& more = Json::object()) {
  Json clients = Json::array(), nodes = Json::array();
  for (const NamedClient& client : result.clients) clients.push_back(ClientAsJson(client));
  std::vector<std::string> with_list;
  for (const auto& [node, status] : result.nodes) {
    const std::string problem(status.message());
    nodes.push_back({{"node", node}, {"has_list", status.ok()}, {"problem", problem}});
    status.ok() ? with_list.push_back(node) : console.Doubtful(fmt::format("{}: {}", node, problem));
  }
  const bool ok = result.nodes.empty() || result.at_majority;
  Json object = {{"ok", ok}, {"admitted", result.admitted}};
  object.update(more);
  object["nodes"] = std::move(nodes);
  object["clients"] = std::move(clients);
  console.Object(object);
  if (!with_list.empty()) {
    console.Good(
        fmt::format("named clients: {}. Their list is at {}", result.admitted, fmt::join(with_list, ", ")));
  }
  if (!ok) {
    console.Bad(
        "No majority of the voters has confirmed the list. When they answer, run `symbolon client sign`");
  }
  return ok ? kOk : kNotChecked;
}

Path OwnProfileDir(const ClientAdmin& admin, const std::string& name) {
  return admin.folder / "profiles" / name;
}

// Into a folder from which they are handed out, and into the profiles that were made here.
absl::StatusOr<Path> WriteClientCertificates(const ClientAdmin& admin, const ClientArguments& a,
                                             const std::vector<NamedClient>& clients) {
  Path folder = a.out.empty() ? admin.folder / "certificates" : Path(a.out);
  const auto write = [&](const NamedClient& client) -> absl::Status {
    RETURN_IF_ERROR(files::CreateDirectories(folder, 0750));
    RETURN_IF_ERROR(files::WriteFileAtomically(folder / (client.name + ".crt"), client.certificate));
    const Path own = OwnProfileDir(admin, client.name);
    const auto key = files::ReadWholeFile(own / "tls.key", kMaxPemBytes);
    if (!key.ok() || !api::CheckKeyBelongsTo({client.certificate, *key}).ok()) return absl::OkStatus();
    return files::WriteFileAtomically(own / "tls.crt", client.certificate);
  };
  for (const NamedClient& client : clients) {
    RETURN_IF_ERROR(Annotate(write(client),
                             "the clients are admitted, but their certificates are not written "
                             "(`symbolon client renew` makes them again)"));
  }
  return folder;
}

struct OfficeOfClient {
  std::string name;
  Path certificate;  // which the agency sends it
};

// By the name of the client, which says nothing to people.
absl::StatusOr<std::map<std::string, OfficeOfClient>> OfficesOfClients(const ClientArguments& a) {
  std::map<std::string, OfficeOfClient> offices;
  const Path folder = Path(a.network) / a.agency / "offices";
  if (!files::FileExists(folder)) return offices;
  ASSIGN_OR_RETURN(const Bytes genesis, files::ReadWholeFile(GenesisFile(a.network), kMaxGenesisBytes));
  ASSIGN_OR_RETURN(const Roster roster, ReadRoster(folder, ledger::NetworkId(genesis), a.agency));
  for (const auto& [id, request] : roster) {
    offices[ClientNameOf(request.batch_key)] = {request.name, RosterFile(folder, id, "crt")};
  }
  return offices;
}

absl::StatusOr<ExitCode> RequestClient(const Console& console, const ClientArguments& a) {
  ASSIGN_OR_RETURN(const ClientWish wish, WishOf(a));
  ASSIGN_OR_RETURN(const Path request, MakeClientRequest(a.out, a.genesis, wish));
  const Path folder = a.out;
  console.Object({{"ok", true},
                  {"request", request.string()},
                  {"profile", (folder / "client.toml").string()},
                  {"certificate", (folder / "tls.crt").string()}});
  console.Good(fmt::format("made the key and the profile of {} in {}", a.name, a.out));
  console.Line(fmt::format("next: give {} to {}, and save the certificate that comes back as {}",
                           request.string(), a.agency, (folder / "tls.crt").string()));
  return kOk;
}

// Without a request: the key is made in the agency's folder.
absl::StatusOr<ExitCode> AddClientHere(const Console& console, const ClientArguments& a,
                                       const ClientAdmin& admin, const ClientWish& wish) {
  if (a.name.empty()) return absl::InvalidArgumentError("give files of requests or certificates, or --name");
  RETURN_IF_ERROR(CheckClientName(a.name));
  // Only the agency's list knows whether the name is free. No client's name begins with a dot.
  const std::string unique = fmt::format("{}-{}", NowMs(), getpid());
  const Path fresh = OwnProfileDir(admin, ".new-" + unique), folder = OwnProfileDir(admin, a.name);
  ASSIGN_OR_RETURN(const Path request,
                   MakeClientRequest(fresh, GenesisFile(a.network), {wish.agency, wish.role, "request"}));
  ASSIGN_OR_RETURN(const Bytes pem, files::ReadWholeFile(request, kMaxPemBytes));
  const auto result = AddClients(admin, {{a.name, wish.role, pem}}, {.days = a.days});
  std::error_code error;
  if (!result.ok()) {
    std::filesystem::remove_all(fresh, error);
    return result.status();
  }
  if (files::FileExists(folder))
    std::filesystem::rename(folder, OwnProfileDir(admin, ".revoked-" + unique), error);
  if (!error) std::filesystem::rename(fresh, folder, error);
  if (error) return files::ErrnoStatus(error.value(), "moving the new client's folder", fresh);
  RETURN_IF_ERROR(files::SyncDirectory(folder.parent_path()));
  RETURN_IF_ERROR(WriteClientCertificates(admin, a, result->clients).status());
  const std::string profile = folder / "client.toml";
  console.Good(fmt::format("added {}, with the profile {}", a.name, profile));
  return ReportClients(console, *result, {{"profile", profile}});
}

absl::StatusOr<ExitCode> AddNamedClients(const Console& console, const ClientArguments& a) {
  ASSIGN_OR_RETURN(const ClientWish wish, WishOf(a));
  ASSIGN_OR_RETURN(const ClientAdmin admin, AdminOf(a, /*issues=*/true));
  if (a.words.empty()) return AddClientHere(console, a, admin, wish);
  ASSIGN_OR_RETURN(const std::vector<NewClient> clients,
                   ReadNewClients(a.words, GenesisFile(a.network), wish));
  ASSIGN_OR_RETURN(const ClientsResult result, AddClients(admin, clients, {.days = a.days}));
  std::vector<NamedClient> issued;
  for (size_t i = 0; i < clients.size(); ++i) {
    if (result.clients[i].certificate != clients[i].pem) issued.push_back(result.clients[i]);
  }
  ASSIGN_OR_RETURN(const Path folder, WriteClientCertificates(admin, a, issued));
  console.Good("added " +
               (clients.size() == 1 ? result.clients[0].name : fmt::format("{} clients", clients.size())));
  const ExitCode code = ReportClients(
      console, result, {{"certificates", issued.empty() ? Json(nullptr) : Json(folder.string())}});
  if (!issued.empty()) {
    console.Line(fmt::format("next: each client saves its certificate from {} as tls.crt", folder.string()));
  }
  return code;
}

absl::StatusOr<ExitCode> ListNamedClients(const Console& console, const ClientArguments& a) {
  ASSIGN_OR_RETURN(const ClientAdmin admin, AdminOf(a));
  ASSIGN_OR_RETURN(ClientsResult result, ListClients(admin));
  std::ranges::stable_sort(result.clients, {}, &NamedClient::name);
  ASSIGN_OR_RETURN(const auto offices, OfficesOfClients(a));
  for (const NamedClient& c : result.clients) {
    const auto office = offices.find(c.name);
    const std::string state = c.revoked          ? "revoked"
                              : c.expires_s == 0 ? "admitted"
                                                 : "until " + TimeText(c.expires_s * 1000).substr(0, 10);
    console.Line(fmt::format("{}  {:<9}  {:<16}  {}{}", ToHex(c.key).substr(0, 16), ledger::RoleName(c.role),
                             state, c.name, office == offices.end() ? "" : " (" + office->second.name + ")"));
  }
  return ReportClients(console, result);
}

absl::StatusOr<ExitCode> RevokeNamedClients(const Console& console, const ClientArguments& a) {
  ASSIGN_OR_RETURN(const ClientAdmin admin, AdminOf(a));
  ASSIGN_OR_RETURN(const ClientsResult result, RevokeClients(admin, a.words));
  for (const NamedClient& client : result.clients) console.Good("revoked " + client.name);
  return ReportClients(console, result);
}

absl::StatusOr<ExitCode> SignNamedClients(const Console& console, const ClientArguments& a) {
  ASSIGN_OR_RETURN(const ClientAdmin admin, AdminOf(a));
  ASSIGN_OR_RETURN(const ClientsResult result, SignClients(admin, a.distrust_former));
  return ReportClients(console, result);
}

absl::StatusOr<ExitCode> RenewNamedClients(const Console& console, const ClientArguments& a) {
  ASSIGN_OR_RETURN(const ClientAdmin admin, AdminOf(a, /*issues=*/true));
  ASSIGN_OR_RETURN(const ClientsResult result, RenewClients(admin, a.words, a.days));
  ASSIGN_OR_RETURN(const Path folder, WriteClientCertificates(admin, a, result.clients));
  ASSIGN_OR_RETURN(const auto offices, OfficesOfClients(a));
  for (const NamedClient& client : result.clients) {
    const auto office = offices.find(client.name);
    if (office == offices.end()) continue;
    RETURN_IF_ERROR(files::WriteFileAtomically(office->second.certificate, client.certificate));
    console.Line(
        fmt::format("  office {}: send it {}", office->second.name, office->second.certificate.string()));
  }
  if (!result.clients.empty()) {
    console.Good(
        fmt::format("renewed the certificates of {} of {} clients", result.clients.size(), result.admitted));
    console.Line(fmt::format("next: each client saves its certificate from {} as tls.crt", folder.string()));
  }
  if (a.words.empty() && result.clients.size() < result.admitted) {
    console.Doubtful(
        fmt::format("NOT renewed: {} clients that came with a certificate, not a request. Each runs "
                    "`symbolon network renew --request "
                    "tls.crt`, and has the request signed by your authority",
                    result.admitted - result.clients.size()));
  }
  return ReportClients(console, result, {{"certificates", folder.string()}});
}

}  // namespace

void AddClient(CLI::App& app, Context& context) {
  CLI::App* client = app.add_subcommand("client", "Add, list and revoke an agency's clients by name");
  client->require_subcommand(1);
  const auto a = std::make_shared<ClientArguments>();
  const auto command = [&](const char* name, const char* help, auto* run) {
    CLI::App* added = client->add_subcommand(name, help);
    added->add_option("--agency", a->agency, "Agency id, such as THA-DOPA")->required();
    OnRun(added, context, [a, run](const Console& console) { return run(console, *a); });
    return added;
  };
  const auto of_agency = [&](const char* name, const char* help, auto* run) {
    CLI::App* added = command(name, help, run);
    added->add_option("NETWORK", a->network, "Network folder")->required();
    added->add_option("--profile", a->profile, "Any client profile of the agency (default: its operator's)");
    return added;
  };
  const auto signs = [&](CLI::App* added) {
    added->add_option("--steward", a->steward, "steward.toml of the signer (default: in AGENCY/steward)");
    return added;
  };
  const auto issues = [&](CLI::App* added) {
    added->add_option("--authority", a->authority,
                      "Folder with ca.crt and ca.key (default: AGENCY/authority)");
    added->add_option("--days", a->days, "Validity of new certificates")->capture_default_str();
    added->add_option("--out", a->out, "Folder for new certificates (default: AGENCY/clients/certificates)");
    return added;
  };
  constexpr char kRoles[] = "registrar, verifier, auditor or operator";

  CLI::App* request =
      command("request", "On the client's machine: make its key, profile and signing request", RequestClient);
  request->add_option("--name", a->name, "The client's name, which only its agency learns")->required();
  request->add_option("--role", a->role, kRoles)->required();
  request->add_option("--genesis", a->genesis, "The network's genesis")->capture_default_str();
  request->add_option("--out", a->out, "Folder to create")->required();

  CLI::App* add = issues(signs(of_agency("add", "Admit clients", AddNamedClients)));
  add->add_option("FILES", a->words,
                  "Signing requests, certificates of the agency's authority, or folders of them (none: make "
                  "the key here, for training)");
  add->add_option("--role", a->role, kRoles)->required();
  add->add_option("--name", a->name, "Name of a single client (default: its common name)");

  of_agency("list", "Show the named clients, and which nodes have their list", ListNamedClients);
  signs(of_agency("revoke", "Shut clients out for good", RevokeNamedClients))
      ->add_option("NAMES", a->words, "Client names")
      ->required();
  signs(of_agency("sign", "Sign the list anew and send it, as after a change of stewards", SignNamedClients))
      ->add_flag("--distrust-former", a->distrust_former,
                 "After a theft: drop revocations that only a removed steward's list has");
  issues(of_agency("renew", "Issue new certificates for the same keys", RenewNamedClients))
      ->add_option("NAMES", a->words, "Client names (default: all that came by a request)");
}

}  // namespace symbolon::cli
