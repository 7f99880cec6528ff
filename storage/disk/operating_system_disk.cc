#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "files/atomic_file.h"
#include "files/file_descriptor.h"
#include "storage/disk/disk.h"
#include "storage/disk/rocks_database.h"

namespace symbolon::storage {
namespace {

std::string FolderOf(const std::string& path) {
  return std::filesystem::path(path).parent_path().string();
}

class OperatingSystemFile final : public FixedFile {
 public:
  OperatingSystemFile(std::string path, files::FileDescriptor fd)
      : path_(std::move(path)), fd_(std::move(fd)) {}

  absl::Status Write(uint64_t offset, ByteView bytes) override {
    ssize_t n = 0;
    do {
      n = ::pwrite(fd_.get(), bytes.data(), bytes.size(), static_cast<off_t>(offset));
    } while (n < 0 && errno == EINTR);
    if (n < 0) return files::ErrnoStatus(errno, "writing", path_);
    if (n != static_cast<ssize_t>(bytes.size()))
      return absl::InternalError(fmt::format("writing {}: cut short", path_));
    return absl::OkStatus();
  }

  absl::Status CheckInPlace(uint64_t size) const override {
    struct stat opened = {}, named = {};
    if (::fstat(fd_.get(), &opened) != 0) return files::ErrnoStatus(errno, "examining", path_);
    if (::stat(path_.c_str(), &named) == 0 && named.st_dev == opened.st_dev &&
        named.st_ino == opened.st_ino && std::cmp_equal(opened.st_size, size))
      return absl::OkStatus();
    return absl::FailedPreconditionError(path_ + " was deleted, moved or changed while the node had it open");
  }

 private:
  const std::string path_;
  const files::FileDescriptor fd_;
};

class RealDisk final : public Disk {
 public:
  bool Exists(const std::string& path) const override { return files::FileExists(path); }
  absl::StatusOr<Bytes> Read(const std::string& path, size_t max_bytes) const override {
    return files::ReadWholeFile(path, max_bytes);
  }
  absl::Status Replace(const std::string& path, ByteView contents, mode_t mode) override {
    return files::WriteFileAtomically(path, contents, mode);
  }
  absl::StatusOr<std::unique_ptr<FixedFile>> OpenFixed(const std::string& path) override {
    // O_DSYNC: one small write-through instead of a write and a flush of the whole device cache.
    files::FileDescriptor fd(::open(path.c_str(), O_RDWR | O_DSYNC | O_CLOEXEC));
    if (!fd.valid()) return files::ErrnoStatus(errno, "opening", path);
    return std::make_unique<OperatingSystemFile>(path, std::move(fd));
  }
  absl::Status Remove(const std::string& path) override {
    if (::unlink(path.c_str()) == 0) return files::SyncDirectory(FolderOf(path));
    return errno == ENOENT ? absl::OkStatus() : files::ErrnoStatus(errno, "removing", path);
  }

  absl::StatusOr<std::vector<std::string>> List(const std::string& path) const override {
    std::vector<std::string> names;
    std::error_code error;
    for (auto it = std::filesystem::directory_iterator(path, error);
         !error && it != std::filesystem::directory_iterator(); it.increment(error)) {
      names.push_back(it->path().filename().string());
    }
    if (error) return files::ErrnoStatus(error.value(), "listing", path);
    return names;
  }
  absl::Status MakeFolder(const std::string& path) override { return files::CreateDirectories(path, 0700); }
  absl::Status RenameFolder(const std::string& from, const std::string& to) override {
    if (::rename(from.c_str(), to.c_str()) != 0) return files::ErrnoStatus(errno, "renaming", from);
    return files::SyncDirectory(FolderOf(to));
  }
  absl::Status RemoveFolder(const std::string& path) override {
    std::error_code error;
    std::filesystem::remove_all(path, error);
    return error ? files::ErrnoStatus(error.value(), "removing", path) : absl::OkStatus();
  }

  absl::StatusOr<std::unique_ptr<Database>> OpenDatabase(const Options& options, const std::string& dir,
                                                         Content content, WalEnd wal_end,
                                                         Access access) override {
    return RocksDatabase::Open(options, dir, content, wal_end, access);
  }

  absl::StatusOr<uint64_t> FreeBytes(const std::string& dir) const override {
    std::error_code error;
    const auto space = std::filesystem::space(dir, error);
    if (error) return files::ErrnoStatus(error.value(), "asking for the free space of", dir);
    return space.available;
  }
  absl::StatusOr<uint64_t> UsedBytes(const std::string& dir) const override {
    std::error_code error;
    uint64_t total = 0;
    // Files come and go while RocksDB works: one that is gone counts nothing.
    for (auto it = std::filesystem::recursive_directory_iterator(dir, error);
         !error && it != std::filesystem::recursive_directory_iterator(); it.increment(error)) {
      std::error_code gone;
      if (!it->is_regular_file(gone) || gone) continue;
      const uint64_t size = it->file_size(gone);
      if (!gone) total += size;
    }
    if (error) return files::ErrnoStatus(error.value(), "listing", dir);
    return total;
  }
};

}  // namespace

Disk* OperatingSystemDisk() {
  static RealDisk disk;
  return &disk;
}

}  // namespace symbolon::storage
