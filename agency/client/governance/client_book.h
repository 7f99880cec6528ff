#pragma once
// Reads and writes clients.json, an agency's local list of the client programs that it has admitted by name
// (docs/operating/clients.md).

#include <absl/status/statusor.h>

#include <filesystem>
#include <string>
#include <vector>

#include "client/governance/named_clients.h"
#include "files/file_descriptor.h"

namespace symbolon {

struct ClientBook {
  struct Entry {
    NamedClient client;   // without its certificate
    std::string request;  // the signing request in PEM; empty if the client came with a certificate
  };
  Digest network{};
  std::string agency;
  std::vector<Entry> entries = {};
};

// Returns an empty book if none exists. Fails with InvalidArgument if it is damaged, or of another network or agency.
absl::StatusOr<ClientBook> ReadClientBook(const std::filesystem::path& folder, const Digest& network,
                                          const std::string& agency);
absl::Status WriteClientBook(const std::filesystem::path& folder, const ClientBook& book);
// Creates the folder, and waits for an exclusive lock on it. The lock lasts as long as the result.
absl::StatusOr<files::FileDescriptor> LockClientBook(const std::filesystem::path& folder);

absl::Status CheckClientName(const std::string& name);
absl::StatusOr<ledger::Role> ClientRoleNamed(const std::string& name);

}  // namespace symbolon
