#pragma once
// Lets an agency admit and revoke client programs by name (docs/operating/clients.md). The names stay in the agency's
// folder. The nodes get only a list of keys, signed by a steward (a person who signs decisions for the agency). Nothing
// goes to the ledger.
//
// A call that returns an error has changed nothing. A successful call has changed the folder, even if no node accepted
// the list; SignClients sends the list again. Calls on the same folder are serialised.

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

// The files and keys with which an agency manages its clients.
struct ClientAdmin {
  std::filesystem::path folder;  // NET/AGENCY/clients; made when it is needed
  std::string steward_file;      // steward.toml of any steward of the agency
  // The client.toml of any client of the agency. It is used to send the list to the nodes.
  std::string profile_file;
  // The agency's CA, needed only to issue certificates from signing requests.
  std::optional<api::GeneratedAuthority> authority = {};
  Note note = NoNote;  // receives messages for the user
};
// Returns the standard paths in a network's folder, and leaves `authority` unset. It uses the operator's profile, or
// else the first profile that exists for another role.
ClientAdmin ClientAdminIn(const std::filesystem::path& network, const std::string& agency);

inline constexpr int kNamedClientDays = 825;

struct NewClient {
  // The name must be 1 to 200 bytes of UTF-8, and usable as a file name. It defaults to the common name in `pem`.
  std::string name;
  ledger::Role role = ledger::Role::kVerifier;
  std::string pem;          // a signing request, or a certificate that the agency's authority has issued
  std::string source = {};  // identifies `pem` in error messages, for example by its file name
};

struct NamedClient {
  // A client that the nodes know but the folder lacks is named "key-" plus 16 digits of its key.
  std::string name;
  ledger::Role role = ledger::Role::kVerifier;
  Digest key{};  // SHA-256 of its SubjectPublicKeyInfo
  bool revoked = false;
  int64_t expires_s = 0;         // the expiry of the latest certificate in the folder, or 0 if unknown
  std::string certificate = {};  // PEM; only from AddClients and RenewClients
};

struct ListAtNode {
  std::string node;
  absl::Status status;  // OK if the node has stored the list on disk
};

struct ClientsResult {
  std::vector<NamedClient> clients;  // the clients that the call concerned, in the order given
  size_t admitted = 0;               // how many clients the whole agency admits now
  std::vector<ListAtNode> nodes = {};
  // True if a majority of the voting nodes has the list. A single node is enough to forward it to the others.
  bool at_majority = false;
};

struct AddOptions {
  int days = kNamedClientDays;
  // If true, an existing client with the same name, key and role is not an error, so a command can be resumed.
  bool may_exist = false;
};
// Admits all clients or none. Fails with InvalidArgument for a wrong, altered or foreign request or certificate, and
// with AlreadyExists if the name or key is in use, or the key was revoked.
absl::StatusOr<ClientsResult> AddClients(const ClientAdmin& admin, const std::vector<NewClient>& clients,
                                         const AddOptions& options = {});

// Revokes all of these clients permanently, or none, and frees their names. Fails with NotFound if no client ever had
// one of the names. Revoking twice is no error.
absl::StatusOr<ClientsResult> RevokeClients(const ClientAdmin& admin, const std::vector<std::string>& names);

// Signs the list again and sends it to the nodes. With `distrust_former`, revocations that appear only in the lists of
// former stewards are not adopted.
absl::StatusOr<ClientsResult> SignClients(const ClientAdmin& admin, bool distrust_former = false);

// Lists all clients, including revoked ones. It needs no steward, changes nothing, and works without nodes.
absl::StatusOr<ClientsResult> ListClients(const ClientAdmin& admin);

// Uses `admin.authority` to issue new certificates for the same keys, from the signing requests stored in the folder.
// If `names` is empty, it renews every client that has a stored request. The list of keys does not change.
absl::StatusOr<ClientsResult> RenewClients(const ClientAdmin& admin, const std::vector<std::string>& names,
                                           int days = kNamedClientDays);

}  // namespace symbolon
