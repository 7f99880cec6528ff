#pragma once
// Detects peers that were rolled back to an older disk image, by remembering each peer's disk write counter across
// restarts. Only a peer's reports about itself are used, so no node can get another node excluded.

#include <absl/status/status.h>

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "api/backend.h"
#include "node/data_folder.h"
#include "storage/disk/disk.h"

namespace symbolon::node {

// Not thread-safe.
class PeerMemory {
 public:
  // `disk` and `data` must outlive the object.
  PeerMemory(storage::Disk* disk, DataFolder* data, std::string file)
      : disk_(disk), data_(data), file_(std::move(file)) {}

  // Reads the file, if there is one. After an error, Save would erase what the file holds.
  absl::Status Load();

  // Call it with each of a peer's reports, in order. Returns true for the first report that reveals a rollback.
  bool Hear(uint64_t node, const api::NodeReport& report);
  std::set<uint64_t> rolled_back() const;
  // Writes the file if anything has changed.
  absl::Status Save();

 private:
  struct Known {
    // The peer's disk write counter at its last start (`incarnation`) and in its last report (`mark_writes`). The
    // counter says how often the peer has written its storage::DurableMark file.
    uint64_t incarnation = 0, mark_writes = 0;
    bool is_rolled_back = false;
  };

  storage::Disk* const disk_;
  DataFolder* const data_;
  const std::string file_;
  std::map<uint64_t, Known> known_;
  std::string saved_;
};

}  // namespace symbolon::node
