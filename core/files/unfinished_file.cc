#include "files/unfinished_file.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/positioned_io.h"

namespace symbolon::files {

UnfinishedFile::~UnfinishedFile() {
  if (out_.valid()) unlink(path_.c_str());
}

absl::Status UnfinishedFile::Create() {
  FileDescriptor out(open(path_.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600));
  if (!out.valid()) return ErrnoStatus(errno, "creating", path_);
  if ((flock(out.get(), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) || FileExists(file_))
    return absl::UnavailableError(file_ + " is being written by another command: name another file");
  out_ = std::move(out);
  // A killed process may have left the file.
  return ftruncate(out_.get(), 0) == 0 ? absl::OkStatus() : ErrnoStatus(errno, "emptying", path_);
}

absl::Status UnfinishedFile::Write(uint64_t offset, ByteView bytes) {
  return WriteAt(out_, offset, bytes, path_);
}

absl::Status UnfinishedFile::Read(uint64_t offset, size_t size, Bytes& into) const {
  return ReadAt(out_, offset, size, into, path_);
}

absl::Status UnfinishedFile::Finish(absl::FunctionRef<absl::Status()> read_back) {
  if (fsync(out_.get()) != 0) return ErrnoStatus(errno, "syncing", path_);
  // Where the system ignores this advice, the check still finds what went wrong before the cache.
  posix_fadvise(out_.get(), 0, 0, POSIX_FADV_DONTNEED);
  if (const absl::Status read = read_back(); !read.ok()) {
    return absl::DataLossError(file_ + " was not made, because it does not read back as it was written. " +
                               "Check the disk, or use another one: " + std::string(read.message()));
  }
  if (std::rename(path_.c_str(), file_.c_str()) != 0) return ErrnoStatus(errno, "renaming", path_);
  out_ = FileDescriptor();
  // The path stays relative, because the user may have no right to the folders above the current one.
  return SyncDirectory((std::filesystem::path(file_).parent_path() / ".").string());
}

}  // namespace symbolon::files
