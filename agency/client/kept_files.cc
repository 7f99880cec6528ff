#include "client/kept_files.h"

#include <absl/synchronization/mutex.h>
#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <map>
#include <utility>

#include "base/status_macros.h"
#include "client/file_stamp.h"
#include "files/atomic_file.h"

namespace symbolon {
namespace {

absl::Status WriteWithFolder(const std::string& file, ByteView contents, bool is_private) {
  RETURN_IF_ERROR(
      files::CreateDirectories(std::filesystem::path(file).parent_path(), is_private ? 0700 : 0755));
  return files::WriteFileAtomically(file, contents, is_private ? 0600 : 0644);
}

class UnstoredFiles {
 public:
  void Put(const std::string& file, ByteView contents, bool is_private) {
    const absl::MutexLock lock(&mutex_);
    Erase(file);
    if (bytes_ + file.size() + contents.size() > kMostBytesKeptInMemory) return;
    bytes_ += file.size() + contents.size();
    all_[file] = {Bytes(contents), is_private, StampOfFile(file)};
  }

  std::optional<Bytes> Get(const std::string& file) {
    const absl::MutexLock lock(&mutex_);
    const auto found = all_.find(file);
    if (found == all_.end()) return std::nullopt;
    if (!found->second.IsOvertaken(file)) return found->second.contents;
    Erase(file);
    return std::nullopt;
  }

  absl::Status Store() {
    const absl::MutexLock lock(&mutex_);
    while (!all_.empty()) {
      const auto [file, unstored] = *all_.begin();
      if (!unstored.IsOvertaken(file)) {
        RETURN_IF_ERROR(WriteWithFolder(file, unstored.contents, unstored.is_private));
        // The date of a status list's file says when it was last confirmed, which may be long ago.
        std::error_code ignored;
        std::filesystem::last_write_time(
            file, std::filesystem::file_time_type::clock::now() - std::chrono::weeks(1), ignored);
      }
      Erase(file);
    }
    return absl::OkStatus();
  }

  void Remove(const std::string& file) {
    const absl::MutexLock lock(&mutex_);
    Erase(file);
  }

  bool empty() {
    const absl::MutexLock lock(&mutex_);
    return all_.empty();
  }

 private:
  struct Unstored {
    // Another program may be able to write there, and its file is then the newer one.
    bool IsOvertaken(const std::string& file) const {
      const std::string now = StampOfFile(file);
      return now != stamp && now != StampOfFile("");
    }

    Bytes contents;
    bool is_private = false;
    std::string stamp;  // This is of the file that could not be replaced.
  };

  void Erase(const std::string& file) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_) {
    if (const auto old = all_.extract(file)) bytes_ -= file.size() + old.mapped().contents.size();
  }

  absl::Mutex mutex_;
  std::map<std::string, Unstored> all_ ABSL_GUARDED_BY(mutex_);
  size_t bytes_ ABSL_GUARDED_BY(mutex_) = 0;
};

UnstoredFiles& TheUnstoredFiles() {
  static auto* const all = new UnstoredFiles;
  return *all;
}

}  // namespace

absl::Status KeepFile(const std::string& file, ByteView contents, bool is_private) {
  absl::Status written = WriteWithFolder(file, contents, is_private);
  if (written.ok()) {
    TheUnstoredFiles().Remove(file);
  } else {
    TheUnstoredFiles().Put(file, contents, is_private);
  }
  return written;
}

absl::StatusOr<std::optional<Bytes>> ReadKeptFile(const std::string& file, size_t max_bytes) {
  if (std::optional<Bytes> unstored = TheUnstoredFiles().Get(file)) return unstored;
  // Most papers have no such file, and an error's text is slow to make.
  if (!files::FileExists(file)) return std::nullopt;
  absl::StatusOr<Bytes> bytes = files::ReadWholeFile(file, max_bytes);
  if (absl::IsNotFound(bytes.status())) return std::nullopt;
  RETURN_IF_ERROR(bytes.status());
  return *std::move(bytes);
}

void RemoveKeptFile(const std::string& file) {
  TheUnstoredFiles().Remove(file);
  ::unlink(file.c_str());
}

bool HasUnstoredFiles() {
  return !TheUnstoredFiles().empty();
}

absl::Status StoreUnstoredFiles() {
  return TheUnstoredFiles().Store();
}

// A full disk still takes an empty file.
absl::Status CheckWritable(const std::string& folder) {
  constexpr size_t kOneBlock = 4096;
  auto probe = files::GrowingFile::Create(std::filesystem::path(folder) / ".probe", 0600);
  const absl::Status tried = probe.ok() ? probe->Append(Bytes(kOneBlock, 'x')) : probe.status();
  const char* const why = absl::IsResourceExhausted(tried)  ? "its disk is full"
                          : absl::IsPermissionDenied(tried) ? "this user may not write there"
                                                            : "its disk fails";
  return {tried.code(), "nothing can be written in " + folder + ", because " + why};
}

}  // namespace symbolon
