#include "storage/lost_data.h"

#include <fmt/format.h>

#include "base/error_reason.h"
#include "base/status_macros.h"

namespace symbolon::storage {
namespace {

std::string MarkerPath(const std::string& dir) {
  return dir + "/DATA_LOST";
}

}  // namespace

absl::Status MarkLostData(Disk& disk, const std::string& dir, const std::string& why) {
  RETURN_IF_ERROR(disk.Replace(MarkerPath(dir), "", 0600));  // needs no free block
  disk.Replace(MarkerPath(dir), why + "\n", 0600).IgnoreError();
  return absl::OkStatus();
}

absl::Status CheckNoLostData(const Disk& disk, const std::string& dir) {
  // Exists() also holds for a file in a directory that this user may not enter.
  if (!disk.Exists(MarkerPath(dir)) || !disk.List(dir).ok()) return absl::OkStatus();
  return WithReason(
      absl::FailedPreconditionError(fmt::format(
          "this node has lost durable data (see {}), as happens when a snapshot or a backup is restored. It "
          "must "
          "not run again, because it could help to overwrite acknowledged entries. Replace it under a new "
          "identity (symbolon network replace-node; docs/operating/replacing-a-node.md)",
          MarkerPath(dir))),
      kDataLost);
}

}  // namespace symbolon::storage
