#pragma once
// Copies an old node's settings, status lists (the signed statuses of credentials) and seed to its replacement. The
// seed is the secret behind the keys for look-ups, which are queries whether an issuer has a record of a person. Also
// archives the old node's journal, which logs who made look-ups.

#include <absl/status/statusor.h>

#include <map>
#include <string>
#include <vector>

#include "client/profile/profile.h"
#include "provision/layout.h"

namespace symbolon::cli {

// The locations of a node's files. A path is empty if that folder is not on this machine.
struct NodePaths {
  std::string name;
  Path folder;  // the folder with node.toml
  Path data;
};
// Finds the data folder by the node.toml in `folder`.
NodePaths PathsOfNode(std::string name, const Path& folder);
bool HasWebPort(const NodePaths& node);

// Gives the new node's configuration all settings of the old one except its identity, and copies the files that they
// name. It may be repeated. With `leaves_web_port` the web port stays with the old node.
absl::Status CarrySettings(const NodePaths& old, const NodePaths& next, bool leaves_web_port);
// Copies the first file in `seeds` that exists to the new node, as its seed. Returns false if no such file exists.
absl::StatusOr<bool> CarrySeed(const std::vector<Path>& seeds, const NodePaths& next);

// Copies the status lists from the old node's data folder, or else from the node itself. Skips a list if the new node
// has a newer copy. Returns the number of lists copied.
absl::StatusOr<size_t> CarryStatusLists(const NodePaths& old, const NodePaths& next,
                                        const ClientProfile& own_operator);

// Asks all other nodes which document signers (the offices' keys for signing credentials) are revoked, and stores the
// revocations on the new node. `own_operator` is the client profile of this agency's operator.
absl::Status CarryRevokedSigners(const NodePaths& next, const ClientProfile& own_operator,
                                 const ledger::Trust& trust);

// Exports the old node's journal to `out`, from its data folder or else from the node. Fails with NotFound if the
// node had no journal.
absl::Status ArchiveJournal(const NodePaths& old, const ledger::Genesis& genesis, const Path& auditor_profile,
                            const Path& out);

// Returns the status lists in a node's data directory, by their numbers.
std::map<uint64_t, Bytes> ListsIn(const Path& data);

}  // namespace symbolon::cli
