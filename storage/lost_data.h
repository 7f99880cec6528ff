#pragma once
// The marker of a data directory that lacks entries which its node has acknowledged, as after a snapshot was restored.
// Only the leader of that term can tell, so without the marker the node would vote again after the next election.

#include <absl/status/status.h>

#include <string>

#include "storage/disk/disk.h"

namespace symbolon::storage {

// The reason (base/error_reason.h) of CheckNoLostData's error.
inline constexpr char kDataLost[] = "data_lost";

// Creates the file DATA_LOST in `dir`, durably. It holds `why`, or nothing if the disk is full.
[[nodiscard]] absl::Status MarkLostData(Disk& disk, const std::string& dir, const std::string& why);

// FailedPrecondition, with the remedy, if `dir` has that file. A disk error is returned as it is.
absl::Status CheckNoLostData(const Disk& disk, const std::string& dir);

}  // namespace symbolon::storage
