#pragma once
// Downloads the status lists of SD-JWT credentials and seals to a post (a place that checks documents). The post must
// have a trust bundle. Even after an error, all lists that could be fetched are stored.

#include <absl/status/status.h>
#include <absl/time/time.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/list_scope.h"
#include "client/documents/revoked_signers.h"
#include "client/offline/sync.h"
#include "client/profile/profile.h"

namespace symbolon::offline {

// Returns whether a periodic sync should download the lists again. It should after 15 minutes, which is well within a
// list's `ttl`, and at once if the clock has been put back to before the last download.
bool AreListsDue(absl::Time last_download, absl::Time now);

struct ListSources {
  bool nodes = false;  // ask the nodes, which each have their agency's lists; needs a profile
  // If true, lists are also downloaded by URL: the lists that the post or its client profile has seen before, and the
  // lists at `addresses`.
  bool web = false;
  std::vector<std::string> addresses = {};
  std::string web_port = {};  // the URL of a node or mirror to ask for revoked document signers
};

// Signed status lists, keyed by their api::ListFingerprint.
using KnownLists = std::map<Bytes, Bytes>;

// Returns one node's status lists from number `first` on, unverified. Lists in `known` are not downloaded again.
absl::StatusOr<std::map<uint64_t, Bytes>> ListsAtNode(const ClientProfile& profile, const std::string& node,
                                                      uint64_t first = 0, int timeout_ms = 10'000,
                                                      const KnownLists& known = {});
// Returns the unverified status lists of all nodes of one agency that answer within three seconds. Lists in `at_hand`
// are not downloaded again.
std::vector<Bytes> ListsOfAgency(const ClientProfile& profile, const ledger::Trust& trust,
                                 const std::string& agency, std::vector<Bytes> at_hand);

// Asks for the first change of a status that the list lacks.
absl::StatusOr<api::MissedChange> AskForMissedChange(api::Client& node, const api::ListScope& list);

// Returns the verified revocations of document signers by number, or nullopt if no node answers. It asks all nodes, so
// that a single node cannot hide a revocation, and waits up to three seconds.
std::optional<std::map<uint64_t, Bytes>> RevokedSignersAtNodes(const ClientProfile& profile,
                                                               const ledger::Trust& trust);
// Stores the result of RevokedSignersAtNodes in `known`. Returns false if no node has answered.
bool LearnRevokedSigners(const ClientProfile& profile, const ledger::Trust& trust,
                         documents::RevokedSigners& known);
// Does the same with one node.
bool LearnRevokedSigners(api::Client& node, const ledger::Trust& trust, documents::RevokedSigners& known);
// Sends a signer's revocation to all nodes. Returns the name and the error of each node that has not stored it.
std::map<std::string, absl::Status> SpreadRevokedSigner(const ClientProfile& profile,
                                                        const ledger::Trust& trust, const Bytes& entry);
// Adds the given lists, unverified, to the ledger export in `folder`, for the verifiers of a successor network.
absl::Status ExportLists(const std::map<uint64_t, Bytes>& tokens, const std::string& folder);
// Like ExportLists, with the lists of all nodes that answer. Reports the other nodes to `note`.
absl::Status ExportListsOfNodes(const ClientProfile& profile, const std::string& folder, const Note& note);

// Downloads the status lists from `sources`, and stores them next to the post's trust bundle. If it asks the nodes, it
// also notes there which lists are outdated.
absl::Status SyncLists(const Post& post, const ListSources& sources);
// Tries whether the post can store what it learns: beside its profile and its bundle, and among its status lists.
absl::Status CheckPostWrites(const Post& post);
// Imports the lists stored next to another trust bundle. `is_archive` means that their network has shut down, so they
// do not expire.
absl::Status ImportLists(const std::string& bundle, const Post& post, bool is_archive = false);

}  // namespace symbolon::offline
