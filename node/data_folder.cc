#include "node/data_folder.h"

#include <filesystem>
#include <iterator>
#include <utility>

#include "base/status_macros.h"

namespace symbolon::node {
namespace {

std::string FolderOfFile(const std::string& file) {
  return std::filesystem::path(file).parent_path().string();
}

}  // namespace

absl::Status DataFolder::failure() const {
  const absl::MutexLock lock(&mutex_);
  return failure_;
}

void DataFolder::SetFailure(absl::Status failure) {
  const absl::MutexLock lock(&mutex_);
  failure_ = std::move(failure);
}

void DataFolder::Remember(const absl::Status& failure, const std::string& what, Attempt attempt) {
  to_retry_[what] = std::move(attempt);
  SetFailure(failure);
}

// Only the last failure in a folder is tested again, because a caller may name any number of files.
void DataFolder::RememberFailedRead(const absl::Status& failure, const std::string& path, Attempt attempt) {
  if (failure.ok() || absl::IsNotFound(failure)) return;
  const absl::MutexLock lock(&writing_);
  Remember(failure, "read in " + FolderOfFile(path), [attempt = std::move(attempt)] {
    const absl::Status read = attempt();
    return absl::IsNotFound(read) ? absl::OkStatus() : read;
  });
}

void DataFolder::RememberFailedWrite(const absl::Status& failure, const std::string& file) {
  if (failure.ok()) return;
  const std::string test = FolderOfFile(file) + "/WRITE_TEST";
  Remember(failure, "write " + test, [this, test]() -> absl::Status {
    RETURN_IF_ERROR(Replace(test, "test\n"));  // A full disk still takes an empty file.
    return disk_->Remove(test);
  });
}

absl::StatusOr<Bytes> DataFolder::Read(const std::string& file, size_t max_bytes) {
  absl::StatusOr<Bytes> read = disk_->Read(file, max_bytes);
  RememberFailedRead(read.status(), file,
                     [this, file, max_bytes] { return disk_->Read(file, max_bytes).status(); });
  return read;
}

absl::StatusOr<std::vector<std::string>> DataFolder::List(const std::string& folder) {
  absl::StatusOr<std::vector<std::string>> names = disk_->List(folder);
  RememberFailedRead(names.status(), folder, [this, folder] { return disk_->List(folder).status(); });
  return names;
}

absl::Status DataFolder::Remove(const std::string& file) {
  const absl::MutexLock lock(&writing_);
  absl::Status removed = disk_->Remove(file);
  RememberFailedWrite(removed, file);
  return removed;
}

absl::Status DataFolder::Replace(const std::string& file, ByteView contents) const {
  const std::string folder = FolderOfFile(file);
  if (!disk_->Exists(folder)) RETURN_IF_ERROR(disk_->MakeFolder(folder));
  return disk_->Replace(file, contents, 0600);
}

absl::Status DataFolder::Write(const std::string& file, ByteView contents) {
  const absl::MutexLock lock(&writing_);
  absl::Status written = Replace(file, contents);
  RememberFailedWrite(written, file);
  return written;
}

absl::Status DataFolder::WriteOrKeep(const std::string& file, ByteView contents, Former former) {
  const absl::MutexLock lock(&writing_);
  const std::string what = "write " + file;
  to_retry_.erase(what);
  absl::Status written = Replace(file, contents);
  if (written.ok()) return written;
  Remember(written, what, [this, file, kept = Bytes(contents)] { return Replace(file, kept); });
  if (former == Former::kIsRemoved) disk_->Remove(file).IgnoreError();
  return written;
}

void DataFolder::Retry() {
  if (failure().ok()) return;
  const absl::MutexLock lock(&writing_);
  absl::Status all;
  for (auto attempt = to_retry_.begin(); attempt != to_retry_.end();) {
    const absl::Status result = attempt->second();
    all.Update(result);
    attempt = result.ok() ? to_retry_.erase(attempt) : std::next(attempt);
  }
  SetFailure(all);
}

}  // namespace symbolon::node
