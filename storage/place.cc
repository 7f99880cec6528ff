#include "storage/place.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include <cerrno>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "storage/disk/disk.h"
#include "storage/store_stamp.h"

namespace symbolon::storage {
namespace {

constexpr size_t kMaxPlaceSize = 4096;

std::string PlacePath(const std::string& dir) {
  return dir + "/PLACE";
}

// When the file was made, in nanoseconds since 1970; 0 where the file system does not know.
absl::StatusOr<int64_t> BirthOf(const std::string& path) {
  struct statx file {};
  if (::statx(AT_FDCWD, path.c_str(), 0, STATX_BTIME, &file) != 0) {
    return files::ErrnoStatus(errno, "asking for the birth time of", path);
  }
  if ((file.stx_mask & STATX_BTIME) == 0) return 0;
  return file.stx_btime.tv_sec * 1'000'000'000 + file.stx_btime.tv_nsec;
}

// MARK is written in place as long as the store lives; PLACE is made anew by SettleHere.
absl::StatusOr<Bytes> Describe(const std::string& dir) {
  ASSIGN_OR_RETURN(const int64_t mark, BirthOf(dir + "/MARK"));
  ASSIGN_OR_RETURN(const int64_t place, BirthOf(PlacePath(dir)));
  return fmt::format("MARK made at {}\nPLACE made at {}\n", mark, place);
}

}  // namespace

// What else is wrong with the stamp is said when the store is opened.
absl::Status CheckFormat(const std::string& dir) {
  const absl::Status read = ReadStamp(*OperatingSystemDisk(), dir + "/STORE").status();
  return absl::IsFailedPrecondition(read) ? read : absl::OkStatus();
}

absl::Status CheckPlace(const std::string& dir, bool moved) {
  RETURN_IF_ERROR(CheckFormat(dir));
  bool here = true;
  if (files::FileExists(PlacePath(dir))) {
    ASSIGN_OR_RETURN(const Bytes last, files::ReadWholeFile(PlacePath(dir), kMaxPlaceSize));
    const auto now = Describe(dir);
    // Without its mark the node does not start, wherever it is. Empty: SettleHere was cut off.
    here = absl::IsNotFound(now.status()) || last.empty() || (now.ok() && last == *now);
  }
  if (here && moved) {
    return absl::FailedPreconditionError(fmt::format(
        "{} is where it was when the node ran last: start without --moved, which is for one start", dir));
  }
  if (here || moved) return absl::OkStatus();
  return absl::FailedPreconditionError(fmt::format(
      "{} is a copy of this node's data folder, or was moved to another disk. A copy does not know what the "
      "node has promised since: if it ran, entries that were acknowledged could be lost. Never start a copy "
      "or a backup: replace the node under a new identity (symbolon network replace-node; "
      "docs/operating/replacing-a-node.md); the ledger is on the other nodes. Only if this is the folder "
      "itself, moved while the node "
      "was "
      "stopped, and the node has run nowhere else since: start once with --moved",
      dir));
}

absl::Status SettleHere(const std::string& dir) {
  RETURN_IF_ERROR(files::WriteFileAtomically(PlacePath(dir), "", 0600));
  ASSIGN_OR_RETURN(const auto file, OperatingSystemDisk()->OpenFixed(PlacePath(dir)));
  ASSIGN_OR_RETURN(const Bytes here, Describe(dir));
  return file->Write(0, here);
}

}  // namespace symbolon::storage
