#pragma once
// The small files in a running node's data directory. A failure is remembered until the disk works again, and the node's
// status shows it. So the node never looks well while it refuses calls because of a file.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "storage/disk/disk.h"

namespace symbolon::node {

// Thread-safe.
class DataFolder {
 public:
  // `disk` must outlive it.
  explicit DataFolder(storage::Disk* disk) : disk_(disk) {}

  // As in storage::Disk. NotFound is no failure of the disk.
  absl::StatusOr<Bytes> Read(const std::string& file, size_t max_bytes);
  absl::StatusOr<std::vector<std::string>> List(const std::string& folder);
  absl::Status Remove(const std::string& file);

  // Replaces the file, and makes its folder if necessary. After a failure, the caller must refuse or try again.
  absl::Status Write(const std::string& file, ByteView contents);
  // What becomes of the former file after a failure.
  enum class Former : uint8_t { kStays, kIsRemoved };
  // Like Write, but after a failure Retry writes the file, unless it has got newer contents by then.
  absl::Status WriteOrKeep(const std::string& file, ByteView contents, Former former = Former::kStays);

  // Writes the files that were kept, and tests whether the other operations that have failed would work now.
  void Retry();
  // Returns the last failure, or OK once Retry has succeeded. It never waits for the disk.
  absl::Status failure() const;

 private:
  using Attempt = std::function<absl::Status()>;

  absl::Status Replace(const std::string& file, ByteView contents) const;
  void Remember(const absl::Status& failure, const std::string& what, Attempt attempt)
      ABSL_EXCLUSIVE_LOCKS_REQUIRED(writing_);
  void RememberFailedRead(const absl::Status& failure, const std::string& path, Attempt attempt);
  void RememberFailedWrite(const absl::Status& failure, const std::string& file)
      ABSL_EXCLUSIVE_LOCKS_REQUIRED(writing_);
  void SetFailure(absl::Status failure);

  storage::Disk* const disk_;
  absl::Mutex writing_;
  std::map<std::string, Attempt> to_retry_ ABSL_GUARDED_BY(writing_);  // by operation and path
  mutable absl::Mutex mutex_ ABSL_ACQUIRED_AFTER(writing_);
  absl::Status failure_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::node
