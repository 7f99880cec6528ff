#pragma once
// An agency admits and revokes its clients by name (docs/operating/clients.md). The names stay in its folder. The nodes get a list of keys
// that one of its stewards has signed. Nothing goes to the ledger.
//
// A call that returns an error has changed nothing. One that returns a result has changed the folder, also when no node took the
// list: SignClients sends it again. Calls on one folder wait for each other.

#include <absl/status/statusor.h>

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "api/tls.h"
#include "client/observer.h"
#include "ledger/members/registry.h"

namespace symbolon {

// Where an agency manages its clients.
struct ClientAdmin {
  std::filesystem::path folder;  // NET/AGENCY/clients; made when it is needed
  std::string steward_file;      // steward.toml of any of its stewards
  std::string profile_file;      // of any of its clients: carries the list to the nodes
  std::optional<api::GeneratedAuthority> authority = {};  // only for signing requests
  Note note = NoNote;
};
// As in the folder of a network, without the authority. The profile is the operator's, or else the first role's that has one.
ClientAdmin ClientAdminIn(const std::filesystem::path& network, const std::string& agency);

inline constexpr int kNamedClientDays = 825;

struct NewClient {
  std::string name;  // UTF-8, 1 to 200 bytes, fit for a file's name. Empty: the common name in `pem`
  ledger::Role role = ledger::Role::kVerifier;
  std::string pem;          // a signing request, or a certificate that the agency's authority has issued
  std::string source = {};  // what errors call it, such as its file
};

struct NamedClient {
  std::string name;  // "key-" and 16 digits of the key, if only the nodes know it
  ledger::Role role = ledger::Role::kVerifier;
  Digest key{};  // SHA-256 of its SubjectPublicKeyInfo
  bool revoked = false;
  int64_t expires_s = 0;         // of the last certificate that the folder has seen; 0: none
  std::string certificate = {};  // PEM; only from AddClients and RenewClients
};

struct ListAtNode {
  std::string node;
  absl::Status status;  // OK: it has the list on its disk
};

struct ClientsResult {
  std::vector<NamedClient> clients;  // those that the call was about, in its order
  size_t admitted = 0;               // of the whole agency, now
  std::vector<ListAtNode> nodes = {};
  bool at_majority = false;  // of the voters. One node is enough to pass the list on
};

struct AddOptions {
  int days = kNamedClientDays;
  bool may_exist =
      false;  // a client with the same name, key and role is no error: for a command that resumes
};
// All or none. InvalidArgument: wrong, altered or foreign. AlreadyExists: the name or key is in use, or the key was revoked.
absl::StatusOr<ClientsResult> AddClients(const ClientAdmin& admin, const std::vector<NewClient>& clients,
                                         const AddOptions& options = {});

// For good; the name is free again. All or none. NotFound: no client ever had that name. Revoking twice is no error.
absl::StatusOr<ClientsResult> RevokeClients(const ClientAdmin& admin, const std::vector<std::string>& names);

// Signs the list anew and sends it. `distrust_former`: does not take over what former stewards have revoked elsewhere.
absl::StatusOr<ClientsResult> SignClients(const ClientAdmin& admin, bool distrust_former = false);

// All, revoked ones too. Needs no steward, changes nothing, and works without nodes.
absl::StatusOr<ClientsResult> ListClients(const ClientAdmin& admin);

// New certificates by `admin.authority` for the same keys, from the requests that the folder has kept. No names: for all that came by
// a request. The list stays as it is.
absl::StatusOr<ClientsResult> RenewClients(const ClientAdmin& admin, const std::vector<std::string>& names,
                                           int days = kNamedClientDays);

}  // namespace symbolon
