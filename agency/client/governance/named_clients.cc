#include "client/governance/named_clients.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "api/authorities.h"
#include "api/client_certificate.h"
#include "api/signing_request.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "client/governance/client_book.h"
#include "client/governance/lists_at_nodes.h"
#include "client/governance/proposal_file.h"
#include "client/nodes/connect.h"
#include "files/atomic_file.h"

namespace symbolon {
namespace {

// An agency's clients, as its folder and the nodes know them together.
class ClientRoll {
 public:
  enum class Purpose : uint8_t { kRead, kWrite, kSign };

  static absl::StatusOr<ClientRoll> Open(const ClientAdmin& admin, Purpose purpose,
                                         bool distrust_former = false) {
    ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(admin.profile_file, admin.note));
    ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
    ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(profile));
    const absl::Status followed = FollowMembers(*client, trust).status();
    if (purpose != Purpose::kRead) RETURN_IF_ERROR(followed);
    ClientRoll roll(admin, std::move(trust));
    if (purpose == Purpose::kSign) RETURN_IF_ERROR(roll.ReadSteward(profile.agency));
    if (purpose != Purpose::kRead) {
      ASSIGN_OR_RETURN(roll.lock_, LockClientBook(admin.folder));
    }
    ASSIGN_OR_RETURN(roll.book_, ReadClientBook(admin.folder, roll.trust_.network(), profile.agency));
    roll.nodes_ = std::make_unique<ListsAtNodes>(profile, roll.trust_.membership());
    if (purpose == Purpose::kSign) RETURN_IF_ERROR(roll.nodes_->Answered());
    roll.Merge(distrust_former);
    return roll;
  }

  const std::string& agency() const { return book_.agency; }
  const ledger::Trust& trust() const { return trust_; }
  std::vector<ClientBook::Entry>& entries() { return book_.entries; }

  // Null: there is none. Valid until the next Add.
  ClientBook::Entry* WithKey(const Digest& key) {
    const auto found = by_key_.find(key);
    return found == by_key_.end() ? nullptr : &book_.entries[found->second];
  }
  // The one that is admitted, or else one that is revoked.
  ClientBook::Entry* WithName(const std::string& name) {
    ClientBook::Entry* found = nullptr;
    for (auto [it, end] = by_name_.equal_range(name); it != end; ++it) {
      if (found == nullptr || found->client.revoked) found = &book_.entries[it->second];
    }
    return found;
  }
  void Add(ClientBook::Entry entry) {
    by_key_.emplace(entry.client.key, book_.entries.size());
    by_name_.emplace(entry.client.name, book_.entries.size());
    book_.entries.push_back(std::move(entry));
  }
  // The folder takes over a client that only another steward has signed for.
  void Own(ClientBook::Entry& entry, std::string name) {
    if (of_others_.erase(entry.client.key) == 0) return;
    by_name_.erase(entry.client.name);
    by_name_.emplace(name, by_key_.at(entry.client.key));
    entry.client.name = std::move(name);
  }
  bool IsOfOthers(const Digest& key) const { return of_others_.contains(key); }

  // What only other stewards have admitted is not signed here, so it ends with them. They may be thieves.
  ClientBook OwnPart() const {
    ClientBook own = book_;
    std::erase_if(own.entries, [&](const auto& e) { return !e.client.revoked && IsOfOthers(e.client.key); });
    return own;
  }

  ClientsResult Result(std::vector<NamedClient> clients) const {
    const auto admitted =
        std::ranges::count_if(book_.entries, [](const auto& e) { return !e.client.revoked; });
    return {std::move(clients), static_cast<size_t>(admitted)};
  }
  const ListsAtNodes& nodes() const { return *nodes_; }

  // The folder first: a node must not have a key whose name is lost.
  absl::StatusOr<ClientsResult> SignAndSend(std::vector<NamedClient> clients) {
    const ClientBook own = OwnPart();
    ledger::ClientList list{own.network, own.agency, trust_.membership().version, {}, {}};
    for (const auto& [client, request] : own.entries) {
      list.keys[client.key] = client.revoked ? ledger::kRevokedKey : client.role;
    }
    if (list.keys.size() > ledger::kMaxListedKeys) {
      return absl::OutOfRangeError(fmt::format(
          "an agency has at most {} named clients, revoked ones included", ledger::kMaxListedKeys));
    }
    const Bytes signed_list = ledger::SignClientList(std::move(list), steward_->key);
    RETURN_IF_ERROR(steward_->key.Failure());
    RETURN_IF_ERROR(WriteClientBook(admin_.folder, own));
    ClientsResult result = Result(std::move(clients));
    nodes_->Send(signed_list, result);
    return result;
  }

 private:
  ClientRoll(ClientAdmin admin, ledger::Trust trust) : admin_(std::move(admin)), trust_(std::move(trust)) {}

  absl::Status ReadSteward(const std::string& agency) {
    auto read = ReadStewardFile(admin_.steward_file);
    if (!read.ok()) return Annotate(read.status(), "a steward of the agency signs its list of clients");
    const ledger::ClientList own{.agency = agency, .signer = read->key.public_key(), .keys = {}};
    if (!own.Counts(trust_.registry())) {
      return absl::FailedPreconditionError(
          fmt::format("{} is no steward of {} in this network", admin_.steward_file, agency));
    }
    steward_ = std::make_unique<StewardFile>(*std::move(read));
    return absl::OkStatus();
  }

  // The folder may be an old backup, and other stewards may have folders of their own.
  void Merge(bool distrust_former) {
    for (ClientBook::Entry& entry : std::exchange(book_.entries, {})) Add(std::move(entry));
    const auto take = [&](const Digest& key, ledger::Role role, bool is_own) {
      if (WithKey(key) == nullptr) {
        const ledger::Role shown = role == ledger::kRevokedKey ? ledger::Role::kVerifier : role;
        Add({{.name = "key-" + ToHex(key).substr(0, 16), .role = shown, .key = key}, ""});
        of_others_.insert(key);
      }
      if (is_own) of_others_.erase(key);
      NamedClient& client = WithKey(key)->client;
      if (role == ledger::kRevokedKey) {
        client.revoked = true;
      } else if (is_own) {
        client.role = std::min(client.role, role);  // as the nodes do
      }
    };
    for (const ledger::ClientList& list : nodes_->current_lists()) {
      const bool is_own = steward_ && list.signer == steward_->key.public_key();
      for (const auto& [key, role] : list.keys) take(key, role, is_own);
    }
    if (distrust_former) return;
    for (const ledger::ClientList& list : nodes_->former()) {
      for (const auto& [key, role] : list.keys) {
        if (role == ledger::kRevokedKey) take(key, role, false);
      }
    }
  }

  ClientAdmin admin_;
  ledger::Trust trust_;
  std::unique_ptr<StewardFile> steward_;
  files::FileDescriptor lock_;
  ClientBook book_;
  std::map<Digest, size_t> by_key_;
  std::multimap<std::string, size_t> by_name_;
  std::set<Digest> of_others_;  // keys that neither the folder nor its steward's lists have
  std::unique_ptr<ListsAtNodes> nodes_;
};

// Issues the certificates of an agency's clients, and checks those that were issued elsewhere.
class ClientCertifier {
 public:
  static absl::StatusOr<ClientCertifier> Of(const ClientAdmin& admin, const ClientRoll& roll, int days) {
    const api::AgencyAuthorities known(roll.trust().genesis().registry, roll.trust().authority_changes());
    ASSIGN_OR_RETURN(api::ClientIssuer issuer, api::ClientIssuer::Of(known.PemOf(roll.agency(), NowMs())));
    return ClientCertifier(std::move(issuer), admin.authority, roll.agency(), days);
  }

  // The name is the request's or the certificate's own.
  absl::StatusOr<ClientBook::Entry> Certify(const std::string& pem, ledger::Role role) const {
    const auto now_s = static_cast<int64_t>(NowMs() / 1000);
    if (pem.contains("PRIVATE KEY-----")) {
      return absl::InvalidArgumentError("it holds a private key, which must stay on the client's machine");
    }
    const size_t request = pem.find("CERTIFICATE REQUEST-----");
    if (request == std::string::npos) {
      if (!pem.contains("-----BEGIN CERTIFICATE-----")) {
        return absl::InvalidArgumentError("it is neither a signing request nor a certificate in PEM");
      }
      ASSIGN_OR_RETURN(api::IssuedClient issued, issuer_.Check(pem, now_s));
      return ClientBook::Entry{
          {std::move(issued.common_name), role, issued.spki_digest, false, issued.expires_s, pem}, ""};
    }
    if (pem.find("-----BEGIN ", request) != std::string::npos) {
      return absl::InvalidArgumentError("it holds more than one request: give each a file of its own");
    }
    ASSIGN_OR_RETURN(api::SigningRequest read, api::ReadSigningRequest(pem));
    if (!authority_) {
      return absl::FailedPreconditionError(
          "the key of the agency's authority is not here: have the authority issue a certificate for this "
          "request, and add that");
    }
    api::CertificateRequest wanted;
    // Not the name: every node sees the certificate.
    wanted.common_name = fmt::format("{} {}", agency_, ledger::RoleName(role));
    wanted.client = true;
    wanted.now_s = now_s;
    wanted.days = days_;
    ASSIGN_OR_RETURN(std::string certificate, api::IssueForRequest(*authority_, pem, wanted));
    const auto issued = issuer_.Check(certificate, now_s);
    if (!issued.ok())
      return Annotate(issued.status(),
                      "the nodes would refuse what this authority issues; name the registered one's folder "
                      "with --authority");
    return ClientBook::Entry{{std::move(read.common_name), role, read.spki_digest, false, issued->expires_s,
                              std::move(certificate)},
                             pem};
  }

 private:
  ClientCertifier(api::ClientIssuer issuer, std::optional<api::GeneratedAuthority> authority,
                  std::string agency, int days)
      : issuer_(std::move(issuer)),
        authority_(std::move(authority)),
        agency_(std::move(agency)),
        days_(days) {}

  api::ClientIssuer issuer_;
  std::optional<api::GeneratedAuthority> authority_;
  std::string agency_;
  int days_;
};

absl::StatusOr<NamedClient> AddOneClient(ClientRoll& roll, const ClientCertifier& certifier,
                                         const NewClient& wanted, bool may_exist) {
  ASSIGN_OR_RETURN(ClientBook::Entry entry, certifier.Certify(wanted.pem, wanted.role));
  if (!wanted.name.empty()) entry.client.name = wanted.name;
  NamedClient client = entry.client;
  if (client.name.empty()) return absl::InvalidArgumentError("it has no common name: give the client a name");
  RETURN_IF_ERROR(CheckClientName(client.name));
  const auto registered = roll.trust().registry().FindClient(client.key);
  const auto node = roll.trust().registry().FindNodeByTlsKey(client.key);
  if ((registered && registered->agency->id == roll.agency()) ||
      (node && node->agency->id == roll.agency())) {
    return absl::AlreadyExistsError(
        "its key is registered in the ledger: a named client needs a key of its own");
  }
  ClientBook::Entry* const same_key = roll.WithKey(client.key);
  const ClientBook::Entry* const same_name = roll.WithName(client.name);
  if (same_key != nullptr && same_key->client.revoked) {
    return absl::AlreadyExistsError(
        fmt::format("its key was revoked for good, as {}: make a new request", same_key->client.name));
  }
  if (same_name != nullptr && same_name != same_key && !same_name->client.revoked) {
    return absl::AlreadyExistsError(fmt::format(
        "another key has the name {}: revoke that client first, or choose another name", client.name));
  }
  entry.client.certificate.clear();
  if (same_key == nullptr) {
    roll.Add(std::move(entry));
    return client;
  }
  const bool may_stay = roll.IsOfOthers(client.key) || (may_exist && same_name == same_key);
  if (!may_stay || same_key->client.role != client.role) {
    return absl::AlreadyExistsError(fmt::format("its key was added before, as the {} {}",
                                                ledger::RoleName(same_key->client.role),
                                                same_key->client.name));
  }
  roll.Own(*same_key, client.name);
  *same_key = std::move(entry);
  return client;
}

absl::Status NoSuchClient(const ClientRoll& roll, const std::string& name) {
  return absl::NotFoundError(
      fmt::format("{} has no client named {}: `symbolon client list` shows the names", roll.agency(), name));
}

}  // namespace

ClientAdmin ClientAdminIn(const std::filesystem::path& network, const std::string& agency) {
  const Path own = network / agency;
  ClientAdmin admin{own / "clients", own / "steward" / "steward.toml", own / "operator" / "client.toml"};
  for (const char* role : {"operator", "registrar", "auditor", "verifier"}) {
    if (const Path profile = own / role / "client.toml"; files::FileExists(profile)) {
      admin.profile_file = profile;
      break;
    }
  }
  return admin;
}

absl::StatusOr<ClientsResult> AddClients(const ClientAdmin& admin, const std::vector<NewClient>& clients,
                                         const AddOptions& options) {
  if (clients.size() > ledger::kMaxListedKeys) {
    return absl::OutOfRangeError(
        fmt::format("an agency has at most {} named clients", ledger::kMaxListedKeys));
  }
  ASSIGN_OR_RETURN(ClientRoll roll, ClientRoll::Open(admin, ClientRoll::Purpose::kSign));
  ASSIGN_OR_RETURN(const ClientCertifier certifier, ClientCertifier::Of(admin, roll, options.days));
  std::vector<NamedClient> added;
  for (const NewClient& client : clients) {
    auto one = AddOneClient(roll, certifier, client, options.may_exist);
    if (!one.ok()) return Annotate(one.status(), client.source.empty() ? client.name : client.source);
    added.push_back(*std::move(one));
  }
  return roll.SignAndSend(std::move(added));
}

absl::StatusOr<ClientsResult> RevokeClients(const ClientAdmin& admin, const std::vector<std::string>& names) {
  ASSIGN_OR_RETURN(ClientRoll roll, ClientRoll::Open(admin, ClientRoll::Purpose::kSign));
  std::vector<NamedClient> revoked;
  for (const std::string& name : names) {
    ClientBook::Entry* const entry = roll.WithName(name);
    if (entry == nullptr) return NoSuchClient(roll, name);
    entry->client.revoked = true;
    entry->request.clear();
    revoked.push_back(entry->client);
  }
  return roll.SignAndSend(std::move(revoked));
}

absl::StatusOr<ClientsResult> SignClients(const ClientAdmin& admin, bool distrust_former) {
  ASSIGN_OR_RETURN(ClientRoll roll, ClientRoll::Open(admin, ClientRoll::Purpose::kSign, distrust_former));
  return roll.SignAndSend({});
}

absl::StatusOr<ClientsResult> ListClients(const ClientAdmin& admin) {
  ASSIGN_OR_RETURN(ClientRoll roll, ClientRoll::Open(admin, ClientRoll::Purpose::kRead));
  std::vector<NamedClient> all;
  size_t unsigned_for = 0;
  for (const auto& [client, request] : roll.entries()) {
    all.push_back(client);
    const auto has_it = [&, &own = client](const ledger::ClientList& list) {
      const auto found = list.keys.find(own.key);
      return found != list.keys.end() && (!own.revoked || found->second == ledger::kRevokedKey);
    };
    if (std::ranges::none_of(roll.nodes().current_lists(), has_it)) ++unsigned_for;
  }
  ClientsResult result = roll.Result(std::move(all));
  roll.nodes().Compare(result);
  if (unsigned_for == 0) return result;
  result.at_majority = false;
  for (ListAtNode& node : result.nodes) {
    node.status.Update(absl::FailedPreconditionError(fmt::format(
        "no list of a present steward is right about {} of these clients: run `symbolon client sign`",
        unsigned_for)));
  }
  return result;
}

absl::StatusOr<ClientsResult> RenewClients(const ClientAdmin& admin, const std::vector<std::string>& names,
                                           int days) {
  ASSIGN_OR_RETURN(ClientRoll roll, ClientRoll::Open(admin, ClientRoll::Purpose::kWrite));
  ASSIGN_OR_RETURN(const ClientCertifier certifier, ClientCertifier::Of(admin, roll, days));
  std::vector<ClientBook::Entry*> chosen;
  for (const std::string& name : names) {
    ClientBook::Entry* const entry = roll.WithName(name);
    if (entry == nullptr) return NoSuchClient(roll, name);
    if (entry->client.revoked) return absl::FailedPreconditionError(name + " is revoked");
    if (entry->request.empty()) {
      return absl::FailedPreconditionError(fmt::format(
          "{} came without a request: have its certificate renewed for the same key where it was issued",
          name));
    }
    chosen.push_back(entry);
  }
  for (ClientBook::Entry& entry : roll.entries()) {
    if (names.empty() && !entry.client.revoked && !entry.request.empty()) chosen.push_back(&entry);
  }
  std::vector<NamedClient> renewed;
  for (ClientBook::Entry* entry : chosen) {
    auto made = certifier.Certify(entry->request, entry->client.role);
    if (!made.ok()) return Annotate(made.status(), entry->client.name);
    entry->client.expires_s = made->client.expires_s;
    renewed.push_back(entry->client);
    renewed.back().certificate = std::move(made->client.certificate);
  }
  RETURN_IF_ERROR(WriteClientBook(admin.folder, roll.OwnPart()));
  return roll.Result(std::move(renewed));
}

}  // namespace symbolon
