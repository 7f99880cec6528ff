#pragma once
// Brings the status lists of SD-JWT credentials and seals to a post, which must have a trust bundle. After an error, the
// post has all lists that could be had.

#include <absl/status/status.h>
#include <absl/time/time.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/documents/revoked_signers.h"
#include "client/offline/sync.h"
#include "client/profile.h"

namespace symbolon::offline {

// The interval for periodic syncs. It is well within a list's `ttl`.
inline constexpr absl::Duration kBetweenListSyncs = absl::Minutes(15);

struct ListSources {
  bool nodes = false;  // ask the nodes, which each have their agency's lists; needs a profile
  bool web = false;    // download the other lists that the post or its profile has seen, and `addresses`
  std::vector<std::string> addresses = {};
  std::string web_port = {};  // the URL of a node or mirror, for revoked signers
};

// Tokens by their api::ListFingerprint.
using KnownLists = std::map<Bytes, Bytes>;

// Returns one node's status lists from number `first` on, unverified. The `known` ones are not downloaded.
absl::StatusOr<std::map<uint64_t, Bytes>> ListsAtNode(const ClientProfile& profile, const std::string& node,
                                                      uint64_t first = 0, int timeout_ms = 10'000,
                                                      const KnownLists& known = {});
// Returns the unverified status lists of all nodes of one agency that answer within three seconds.
std::vector<Bytes> ListsOfAgency(const ClientProfile& profile, const ledger::Trust& trust,
                                 const std::string& agency, std::vector<Bytes> at_hand);

// Returns the verified revocations of signers by number, or nullopt if no node answers. It asks all nodes, so that none can
// hide one, and waits three seconds for unreachable ones.
std::optional<std::map<uint64_t, Bytes>> RevokedSignersAtNodes(const ClientProfile& profile,
                                                               const ledger::Trust& trust);
void LearnRevokedSigners(const ClientProfile& profile, const ledger::Trust& trust,
                         documents::RevokedSigners& known);
// Hands the entry to all nodes. Returns those that lack it, and why.
std::map<std::string, absl::Status> SpreadRevokedSigner(const ClientProfile& profile,
                                                        const ledger::Trust& trust, const Bytes& entry);
// These add lists to an export, unverified, for the verifiers of a successor network: the given ones, or those of all nodes
// that answer. `note` is told of the other nodes.
absl::Status ExportLists(const std::map<uint64_t, Bytes>& tokens, const std::string& folder);
absl::Status ExportListsOfNodes(const ClientProfile& profile, const std::string& folder, const Note& note);

absl::Status SyncLists(const Post& post, const ListSources& sources);
// Takes the lists beside another trust bundle. `is_archive` is that of ListCache.
absl::Status ImportLists(const std::string& bundle, const Post& post, bool is_archive = false);

}  // namespace symbolon::offline
