#pragma once
// Keeps a post's trust bundle, and the status snapshot beside it, current. A post keeps its network and never goes back to
// an older state. After an error, its files are as good as before.
//
// Errors: FailedPrecondition for another network or an older state, InvalidArgument for what the voters have not signed, and
// those of a link (client/patience.h).

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "api/backend.h"
#include "api/client.h"
#include "client/observer.h"
#include "ledger/proofs/trust.h"
#include "ledger/snapshot/status_snapshot.h"

namespace symbolon::offline {

// The reason of an error (base/error_reason.h) after a node has answered and the bundle is renewed.
inline constexpr char kOnlyBundle[] = "snapshot_not_renewed";

struct Post {
  std::string bundle;
  std::string profile = {};  // empty: the bundle alone says which network it is
};

// Returns the files that a profile keeps for itself, as the desk does.
Post PostOf(const std::string& profile);

struct Synced {
  Digest network{};
  uint64_t size = 0;     // the ledger's size at the snapshot's head
  uint64_t time_ms = 0;  // the time of that head
  uint64_t attestations = 0;
  uint64_t received_bytes = 0;  // counts segments and updates
  bool is_first = false;        // neither a profile nor a bundle named the network before
  // SyncFromNodes sets these two, as HeadWatch has found them.
  absl::Status stall = {};  // an error if the first node has fallen behind
  bool is_cut_off = false;
};

// A node, however it is reached.
struct SnapshotSource {
  // Brings a trust up to the node's members and newest head.
  std::function<absl::Status(ledger::Trust&)> follow;
  // As api::Client::ReadSnapshot.
  std::function<absl::StatusOr<Bytes>(api::SnapshotPart)> read;
};

// The client must outlive the result.
SnapshotSource SourceAt(api::Client& client);

// The snapshot that a running program has last checked and written. Its next sync hashes only the segments that change, and
// replaces whatever damage the files have got meanwhile. While neither the ledger nor the files change, it stores only the
// head's new signatures, for up to an hour.
struct CheckedSnapshot {
  std::optional<ledger::StatusSnapshot> statuses{};
  uint64_t time_ms = 0;  // the time of the head in the files
  std::string stamp{};   // detects changes to the files
};

// Gets an update, or else the segments. Those that have arrived stay on disk, and the next call resumes behind them.
// Progress counts segments. With nodes of release 0.1.0 it renews the bundle, and then gives Unimplemented.
absl::StatusOr<Synced> SyncFrom(const SnapshotSource& source, const Post& post, const Observer& observer,
                                CheckedSnapshot* checked = nullptr);
// Runs SyncFrom over gRPC. The post must have a profile.
absl::StatusOr<Synced> SyncFromNodes(const Post& post, const Observer& observer,
                                     CheckedSnapshot* checked = nullptr);
// Runs SyncFrom against the HTTP port of a node or mirror, or a cache in front of it. The post must know its network.
absl::StatusOr<Synced> SyncFromWeb(const std::string& url, const Post& post, const Observer& observer);

// Takes over the two files that another post has synced.
absl::StatusOr<Synced> Import(const std::string& bundle, const std::string& snapshot, const Post& post);
// Imports a bundle and a snapshot that are already in memory.
absl::StatusOr<Synced> Import(const ledger::Trust& brought, ledger::StatusSnapshot statuses,
                              const Post& post);

}  // namespace symbolon::offline
