#pragma once
// An agency admits and revokes its clients by name (docs/operating/clients.md). The names stay in its folder. The nodes get
// a list of keys that one of its stewards has signed. Nothing goes to the ledger.
//
// A call that returns an error has changed nothing. One that returns a result has changed the folder, also when no node took
// the list: SignClients sends it again. Calls on one folder wait for each other.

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
  std::string profile_file;      // the profile of any of its clients, used to send the list to the nodes
  std::optional<api::GeneratedAuthority> authority = {};  // only for signing requests
  Note note = NoNote;
};
// Returns the standard paths in a network's folder, without the authority. The profile is the operator's, or else the first
// role's that has one.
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
  int64_t expires_s = 0;         // when the last certificate known to the folder expires; 0: none
  std::string certificate = {};  // PEM; only from AddClients and RenewClients
};

struct ListAtNode {
  std::string node;
  absl::Status status;  // OK: it has the list on its disk
};

struct ClientsResult {
  std::vector<NamedClient> clients;  // those that the call was about, in its order
  size_t admitted = 0;               // how many clients the whole agency admits now
  std::vector<ListAtNode> nodes = {};
  bool at_majority = false;  // a majority of the voters has the list; one node is enough to pass it on
};

struct AddOptions {
  int days = kNamedClientDays;
  bool may_exist =
      false;  // a client with the same name, key and role is no error: for a command that resumes
};
// Admits all clients or none. Fails with InvalidArgument for a wrong, altered or foreign request or certificate, and with
// AlreadyExists if the name or key is in use, or the key was revoked.
absl::StatusOr<ClientsResult> AddClients(const ClientAdmin& admin, const std::vector<NewClient>& clients,
                                         const AddOptions& options = {});

// Revokes all of these clients permanently, or none, and frees their names. Fails with NotFound if no client ever had one of
// the names. Revoking twice is no error.
absl::StatusOr<ClientsResult> RevokeClients(const ClientAdmin& admin, const std::vector<std::string>& names);

// Signs the list anew and sends it. `distrust_former`: does not take over what former stewards have revoked elsewhere.
absl::StatusOr<ClientsResult> SignClients(const ClientAdmin& admin, bool distrust_former = false);

// Lists all clients, including revoked ones. It needs no steward, changes nothing, and works without nodes.
absl::StatusOr<ClientsResult> ListClients(const ClientAdmin& admin);

// Issues new certificates by `admin.authority` for the same keys, from the requests that the folder has kept. Without names,
// it renews all that came by a request. The list stays as it is.
absl::StatusOr<ClientsResult> RenewClients(const ClientAdmin& admin, const std::vector<std::string>& names,
                                           int days = kNamedClientDays);

}  // namespace symbolon
