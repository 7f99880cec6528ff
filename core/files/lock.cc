#include "files/lock.h"

#include <fcntl.h>
#include <sys/file.h>

#include <cerrno>

#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::files {

absl::Status WaitForLock(int fd, const std::string& path) {
  while (flock(fd, LOCK_EX) != 0) {
    if (errno != EINTR) return ErrnoStatus(errno, "locking", path);
  }
  return absl::OkStatus();
}

absl::StatusOr<FileDescriptor> LockFolder(const std::string& folder) {
  FileDescriptor held(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!held.valid()) return ErrnoStatus(errno, "opening", folder);
  RETURN_IF_ERROR(WaitForLock(held.get(), folder));
  return held;
}

}  // namespace symbolon::files
