#include "storage/lost_data.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"

namespace symbolon::storage {
namespace {

constexpr char kMarker[] = "DATA_LOST";

std::string MarkerPath(const std::string& dir) {
  return dir + "/" + kMarker;
}

}  // namespace

absl::Status MarkLostData(Disk& disk, const std::string& dir, const std::string& why) {
  RETURN_IF_ERROR(disk.Replace(MarkerPath(dir), "", 0600));  // needs no free block
  disk.Replace(MarkerPath(dir), why + "\n", 0600).IgnoreError();
  return absl::OkStatus();
}

absl::Status CheckNoLostData(const Disk& disk, const std::string& dir) {
  if (!disk.Exists(MarkerPath(dir))) return absl::OkStatus();
  // Exists() also holds after a disk error, and in a directory that this user may not enter. The opening explains the latter.
  const absl::StatusOr<std::vector<std::string>> names = disk.List(dir);
  if (!names.ok()) return absl::IsPermissionDenied(names.status()) ? absl::OkStatus() : names.status();
  if (std::ranges::find(*names, kMarker) == names->end()) return absl::OkStatus();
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
