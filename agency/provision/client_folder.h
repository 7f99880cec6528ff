#pragma once
// Creates a new client's folder and certificate signing request on the client's machine, and reads such requests at
// the agency that admits the client (docs/operating/clients.md).

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/files.h"
#include "client/governance/named_clients.h"

namespace symbolon::cli {

// The agency, role and name that a new client applies for.
struct ClientWish {
  std::string agency;
  ledger::Role role = ledger::Role::kVerifier;
  std::string name;
};

// Creates `folder` with tls.key, NAME.csr, client.toml, a copy of `genesis` (the network's founding file), and a copy
// of the trust.json next to `genesis`. Only tls.crt is still missing. Returns the path of NAME.csr. Fails with
// AlreadyExists rather than overwrite a key.
absl::StatusOr<Path> MakeClientRequest(const Path& folder, const Path& genesis, const ClientWish& wish);

// Reads the requests or certificates of new clients from files, or from folders with *.csr, *.crt and *.pem. Fails
// with InvalidArgument if a request is for another network, agency or role. `wish.name` may be set only for a single
// file.
absl::StatusOr<std::vector<NewClient>> ReadNewClients(const std::vector<std::string>& paths,
                                                      const Path& genesis, const ClientWish& wish);

}  // namespace symbolon::cli
