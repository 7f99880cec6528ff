#pragma once
// The ledger as a folder of files, as C2SP tlog-tiles lays it out (docs/specification/formats.md section 12): for auditors,
// and for any web server.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "api/backend.h"
#include "base/bytes.h"
#include "client/observer.h"
#include "client/profile/profile.h"
#include "ledger/merkle/node_source.h"
#include "ledger/merkle/tile.h"

namespace symbolon {

struct ExportSummary {
  uint64_t entries = 0;
  uint64_t bodies = 0;
  std::string node = {};  // the running node that gave the head
};

// Makes the folder. AlreadyExists when it has files.
absl::Status PrepareExportFolder(const std::string& out);

// From a running node, up to its newest final head. `out` must not exist, or be empty.
absl::StatusOr<ExportSummary> ExportFromNode(const Observer& observer, const ClientProfile& profile,
                                             const std::string& out);

struct ExportedEntry {
  Bytes header;
  Digest leaf_hash{};
};

// Reads a whole file of an export. Refuses a named pipe or a device, which could hold up the reader for ever.
absl::StatusOr<Bytes> ReadExportFile(const std::string& file, size_t max_bytes);

// Reads entries in ascending order; holds one bundle and one tile in memory.
class ExportReader {
 public:
  // NotFound when a file is missing; the message names it.
  static absl::StatusOr<ExportReader> Open(const std::string& folder);

  const std::string& folder() const { return folder_; }
  const Bytes& genesis() const { return genesis_; }
  const api::NewestHead& head() const { return head_; }
  // Who the nodes were since the genesis, as the export proves it.
  absl::Status FollowMembers(ledger::Trust& trust) const;
  // Entry `index` (from 1) of an export of `size` entries, as it lies there: where a bundle is damaged, what cannot be told
  // apart is in one of its entries.
  absl::StatusOr<ExportedEntry> Read(uint64_t index, uint64_t size);
  // Empty: it has none. Thread-safe.
  absl::StatusOr<Bytes> ReadBody(uint64_t index) const;
  // The hashes of a tile. Thread-safe.
  absl::StatusOr<std::vector<Digest>> ReadTile(ledger::TileId tile, uint64_t size) const;

 private:
  absl::Status Load(uint64_t bundle, uint64_t size);

  std::string folder_;
  Bytes genesis_;
  api::NewestHead head_;
  uint64_t loaded_ = UINT64_MAX;
  std::vector<Bytes> headers_;
  std::vector<Digest> leaves_;
};

// The Merkle tree of an export with `size` entries, as its tiles have it. The reader must outlive it.
class ExportedTree final : public ledger::NodeSource {
 public:
  ExportedTree(const ExportReader& reader, uint64_t size) : reader_(reader), size_(size) {}

  absl::StatusOr<Digest> Node(uint8_t level, uint64_t index) const override;

 private:
  const ExportReader& reader_;
  const uint64_t size_;
};

}  // namespace symbolon
