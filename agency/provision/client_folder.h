#pragma once
// The folder of a named client on its own machine, and the request that it hands to its agency (docs/operating/clients.md).

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/files.h"
#include "client/governance/named_clients.h"

namespace symbolon::cli {

struct ClientWish {
  std::string agency;
  ledger::Role role = ledger::Role::kVerifier;
  std::string name;
};

// Makes `folder` with tls.key, NAME.csr, client.toml and copies of the genesis and of the trust bundle beside it. It lacks
// only tls.crt. Returns the request's file. AlreadyExists: keys are never overwritten.
absl::StatusOr<Path> MakeClientRequest(const Path& folder, const Path& genesis, const ClientWish& wish);

// Reads files, or folders with *.csr, *.crt and *.pem. InvalidArgument: a request says that it is for another network,
// agency or role. `wish.name`, if set, is for a single file.
absl::StatusOr<std::vector<NewClient>> ReadNewClients(const std::vector<std::string>& paths,
                                                      const Path& genesis, const ClientWish& wish);

}  // namespace symbolon::cli
