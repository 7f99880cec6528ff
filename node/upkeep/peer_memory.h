#pragma once
// Remembers across restarts how far each peer's disk has come, and which peers have come back from an older image.
// Only a peer's own reports count, so no node can get another one shut out.

#include <absl/status/status.h>

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "api/backend.h"
#include "storage/disk/disk.h"

namespace symbolon::node {

// Not thread-safe.
class PeerMemory {
 public:
  // Reads the file, if there is one. `disk` must outlive the object.
  PeerMemory(storage::Disk* disk, std::string file);

  // Takes a peer's reports in their order. Returns true if this one is the first to show an old image.
  bool Hear(uint64_t node, const api::NodeReport& report);
  std::set<uint64_t> rolled_back() const;
  // Writes the file if anything has changed.
  absl::Status Save();

 private:
  struct Known {
    uint64_t incarnation = 0, mark_writes = 0;
    bool is_rolled_back = false;
  };

  storage::Disk* const disk_;
  const std::string file_;
  std::map<uint64_t, Known> known_;
  std::string saved_;
};

}  // namespace symbolon::node
