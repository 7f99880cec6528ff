#include "files/positioned_io.h"

#include <cerrno>

#include "files/atomic_file.h"

namespace symbolon::files {

absl::Status ReadAt(const FileDescriptor& file, uint64_t offset, size_t size, Bytes& into,
                    const std::string& path) {
  into.resize(size);
  for (size_t done = 0; done < into.size();) {
    const ssize_t count = ::pread(file.get(), &into[done], size - done, static_cast<off_t>(offset + done));
    if (count < 0 && errno != EINTR) return ErrnoStatus(errno, "reading", path);
    if (count == 0) into.resize(done);
    if (count > 0) done += static_cast<size_t>(count);
  }
  return absl::OkStatus();
}

absl::Status WriteAt(const FileDescriptor& file, uint64_t offset, ByteView bytes, const std::string& path) {
  for (size_t done = 0; done < bytes.size();) {
    const ssize_t count =
        ::pwrite(file.get(), &bytes[done], bytes.size() - done, static_cast<off_t>(offset + done));
    if (count < 0 && errno != EINTR) return ErrnoStatus(errno, "writing", path);
    if (count > 0) done += static_cast<size_t>(count);
  }
  return absl::OkStatus();
}

}  // namespace symbolon::files
