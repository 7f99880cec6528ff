#include "office/vault/recovery/scheduled_backups.h"

#include <absl/time/time.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>
#include <vector>

#include "base/status_macros.h"
#include "client/file_stamp.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "files/lock.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/recovery/vault_backups.h"

namespace symbolon::office {
namespace {

// The stamp is taken first, so that the next call sees an erasure that comes during this one.
absl::Status CopyNewErasures(const std::string& from, const std::string& into, std::string* stamp) {
  std::string now = StampOfFile(from) + StampOfFile(into);
  if (stamp != nullptr && *stamp == now) return absl::OkStatus();
  RETURN_IF_ERROR(MergeErasures(from, into));
  // If the copy was just written, its former state may come back, as when the file is removed again.
  if (stamp != nullptr) *stamp = now.ends_with(StampOfFile(into)) ? std::move(now) : "";
  return absl::OkStatus();
}

// A name has a hash of the vault's key, so that offices can share a folder, and a count, so that a wrong clock deletes no newer one.
absl::Status BackUpAndPrune(VaultWithSearch& vault, const BackupSchedule& schedule, uint64_t now_ms,
                            std::string* stamp) {
  std::error_code error;
  if (!std::filesystem::is_directory(schedule.folder, error))
    return absl::NotFoundError(schedule.folder + " is no directory: is its disk mounted?");
  const absl::StatusOr<files::FileDescriptor> lock = files::LockFolder(schedule.folder);
  RETURN_IF_ERROR(lock.status());
  RETURN_IF_ERROR(CopyNewErasures(vault.erasures_file(), ErasuresIn(schedule.folder), stamp));
  const std::string prefix =
      fmt::format("vault-{:012x}-", vault.key().first().WordHash("backups of the vault"));
  std::vector<std::string> names;
  for (std::filesystem::directory_iterator file(schedule.folder, error), end; !error && file != end;
       file.increment(error)) {
    const std::string name = file->path().filename().string();
    if (!name.starts_with(prefix)) continue;
    if (name.ends_with(".backup")) names.push_back(name.substr(prefix.size()));
    if (name.contains(".backup.unfinished")) std::filesystem::remove(file->path(), error);
  }
  if (error) return files::ErrnoStatus(error.value(), "reading", schedule.folder);
  std::ranges::sort(names);
  const absl::Time now = absl::FromUnixMillis(static_cast<int64_t>(now_ms));
  const auto ending = [](absl::Time time) {
    return absl::FormatTime("%Y-%m-%dT%H%M%SZ.backup", time, absl::UTCTimeZone());
  };
  const std::string newest = names.empty() ? "" : names.back(), made = newest.substr(newest.find('-') + 1);
  const absl::Duration period = absl::Hours(schedule.every_hours);
  if (made > ending(now - period) && made < ending(now + period)) return absl::OkStatus();
  if (stamp != nullptr) stamp->clear();  // The next call mends what the disk may have damaged.
  names.push_back(fmt::format("{:06}-{}", std::strtoul(newest.c_str(), nullptr, 10) + 1, ending(now)));
  const auto path = [&](const std::string& name) {
    return (Path(schedule.folder) / (prefix + name)).string();
  };
  RETURN_IF_ERROR(VaultBackups(vault).BackUp(path(names.back()), schedule.passphrase));
  for (size_t i = 0; i + schedule.keep < names.size(); ++i) {
    std::filesystem::remove(path(names[i]), error);
    if (error) return files::ErrnoStatus(error.value(), "deleting", path(names[i]));
  }
  return absl::OkStatus();
}

}  // namespace

std::string ErasuresIn(const std::string& folder) {
  return (Path(folder) / "erasures").string();
}

absl::Status BackUpIfDue(VaultWithSearch& vault, const BackupSchedule& schedule, uint64_t now_ms,
                         std::string* stamp) {
  absl::Status status = BackUpAndPrune(vault, schedule, now_ms, stamp);
  status.Update(VaultBackups(vault).SetBackupFailure(std::string(status.message())));
  return status;
}

}  // namespace symbolon::office
