#pragma once
// Makes the files of an export, entry by entry: to write them, or to compare them with those that are there.

#include <absl/status/status.h>

#include <functional>
#include <string>
#include <vector>

#include "api/backend.h"
#include "base/bytes.h"
#include "ledger/merkle/tile.h"

namespace symbolon {

std::string BodyPath(uint64_t entry_index);

// Takes each file, by its name in the export.
using ExportSink = std::function<absl::Status(const std::string& name, ByteView bytes)>;

// Makes the tiles of all levels from the leaf hashes.
class TileWriter {
 public:
  explicit TileWriter(ExportSink sink) : sink_(std::move(sink)) {}

  absl::Status Add(const Digest& leaf_hash) { return AddHash(0, leaf_hash); }
  // The tiles that are not full.
  absl::Status Finish();

 private:
  struct Level {
    uint64_t tiles = 0;         // written in full
    std::vector<Digest> items;  // of the next tile
  };

  absl::Status AddHash(size_t level, const Digest& hash);
  absl::Status WriteTile(size_t level);

  ExportSink sink_;
  std::vector<Level> levels_;
};

class ExportWriter {
 public:
  explicit ExportWriter(ExportSink sink) : sink_(std::move(sink)), tiles_(sink_) {}
  // Writes into a folder.
  explicit ExportWriter(const std::string& folder);

  // The next entry, from index 1 on. `leaf_hash` goes into the tiles as it is.
  absl::Status Add(const Bytes& header, const Bytes& body, const Digest& leaf_hash);
  // Partial tiles, genesis, members, head and, last, the checkpoint: an export with a checkpoint is complete.
  // `members`: the headers of all accepted decisions and configurations in it.
  absl::Status Finish(ByteView genesis, const std::vector<Bytes>& members, const api::NewestHead& head);

  uint64_t entries() const { return entries_; }
  uint64_t bodies() const { return bodies_; }

 private:
  absl::Status WriteBundle();

  ExportSink sink_;
  TileWriter tiles_;
  uint64_t entries_ = 0;
  uint64_t bodies_ = 0;
  std::vector<Bytes> bundle_;
};

}  // namespace symbolon
