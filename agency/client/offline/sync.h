#pragma once
// Updates the files that a post (a place that checks documents) needs offline: the trust bundle, which lists the
// members, and the status snapshot, which has the status of all records. A sync never switches to another network or to
// older data. After an error, the files remain usable.
//
// The functions fail with FailedPrecondition for another network or older data, with InvalidArgument for data that the
// voting nodes have not signed, or with a connection error (client/nodes/patience.h).

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "api/backend.h"
#include "api/client.h"
#include "client/observer.h"
#include "client/offline/snapshot_file.h"
#include "ledger/proofs/trust.h"
#include "ledger/snapshot/status_snapshot.h"

namespace symbolon::offline {

// The error reason (base/error_reason.h) when a sync has updated the bundle, but not the snapshot.
inline constexpr char kSnapshotNotRenewed[] = "snapshot_not_renewed";

struct Post {
  std::string bundle;
  std::string profile = {};  // if empty, the bundle alone identifies the network
  SnapshotLayout layout = SnapshotLayout::kAsBefore;
};

// Returns the default offline files of a client profile. The web interface uses these files.
Post PostOf(const std::string& profile);

struct Synced {
  Digest network{};
  uint64_t size = 0;     // the ledger's size at the snapshot's head
  uint64_t time_ms = 0;  // the time of that head
  uint64_t attestations = 0;
  uint64_t received_bytes = 0;  // the bytes of snapshot segments and incremental updates
  bool is_first = false;        // neither a profile nor a bundle named the network before
  // Only SyncFromNodes sets the remaining fields.
  absl::Status stall = {};       // an error if the profile's first node lags behind the others
  bool is_cut_off = false;       // the newest head is old, and no majority of the voting nodes answers
  std::string silent_node = {};  // the profile's first node, if another had to answer in its place
  bool is_from_nodes = false;
};

// Access to a node, independent of the transport.
struct SnapshotSource {
  // Updates the given Trust with the node's membership and newest head.
  std::function<absl::Status(ledger::Trust&)> follow;
  // Downloads one part of the snapshot.
  std::function<absl::StatusOr<Bytes>(api::SnapshotPart)> read;
};

// The client must outlive the result.
SnapshotSource SourceAt(api::Client& client);

// Caches the snapshot that this process last verified and wrote. With the cache, the next sync hashes only the changed
// segments, and repairs any damage to the files. While neither the ledger nor the files change, a sync stores only the
// head's new signatures, for up to an hour.
struct CheckedSnapshot {
  std::optional<ledger::StatusSnapshot> statuses{};
  uint64_t time_ms = 0;  // the time of the head in the files
  std::string stamp{};   // detects changes to the files
};

// Downloads an incremental update, or else the whole snapshot in segments. Downloaded segments stay on disk, so the
// next call resumes an interrupted download. A post that keeps segments also downloads its damaged ones. Progress
// counts segments.
absl::StatusOr<Synced> SyncFrom(const SnapshotSource& source, const Post& post, const Observer& observer,
                                CheckedSnapshot* checked = nullptr);
// Runs SyncFrom over gRPC. The post must have a profile.
absl::StatusOr<Synced> SyncFromNodes(const Post& post, const Observer& observer,
                                     CheckedSnapshot* checked = nullptr);
// Runs SyncFrom against the HTTP port of a node or mirror, or a cache in front of it. The post must already
// have a profile or a bundle, which identifies the network.
// If the server has stalled, this warns through `observer`, and turns to the nodes of the post's profile.
absl::StatusOr<Synced> SyncFromWeb(const std::string& url, const Post& post, const Observer& observer);

// Imports the bundle and the snapshot that another post has synced.
absl::StatusOr<Synced> Import(const std::string& bundle, const std::string& snapshot, const Post& post);
// Imports a bundle and a snapshot that are already in memory.
absl::StatusOr<Synced> Import(const ledger::Trust& brought, ledger::StatusSnapshot statuses,
                              const Post& post);

}  // namespace symbolon::offline
