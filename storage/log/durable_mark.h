#pragma once
// The durable mark: what this node has promised to others, kept apart from the log so that a log that lost
// its end can be told from a log whose last write was torn before anybody was told (CTRL, FAST'18 section 3;
// docs/specification/storage.md).
//
// One file of four 4 KiB blocks: two generations, each in two copies with a checksum. A write replaces both
// copies of the older generation in one synced write; so a torn write leaves the newer one whole, and bit rot
// in one copy leaves the other. Thread-safe.

#include <absl/base/thread_annotations.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <functional>
#include <memory>
#include <mutex>
#include <string>

#include "base/bytes.h"
#include "consensus/locks/certificate.h"
#include "storage/disk/disk.h"

namespace symbolon::storage {

struct Promises {
  uint64_t last_index = 0;                  // Raft index up to which the log was reported durable
  uint64_t last_index_term = 0;             // the term of that entry
  uint64_t term = 0;                        // of the hard state
  uint64_t vote = 0;                        // node number, 0 none
  uint64_t signed_size = 0;                 // of the newest head that was signed
  Digest signed_root{};                     // its ledger root
  Digest signed_head{};                     // SHA-256 of its bytes
  consensus::Position lock = {}, end = {};  // of consensus::Locks

  bool operator==(const Promises&) const = default;
};

class DurableMark {
 public:
  // A new file that promises nothing. Fails if there is one.
  static absl::Status Create(Disk* disk, const std::string& path);
  // DataLoss if neither generation has an intact copy, NotFound if there is no file.
  static absl::StatusOr<std::unique_ptr<DurableMark>> Open(Disk* disk, const std::string& path);
  static absl::StatusOr<Promises> Read(const Disk& disk, const std::string& path);

  Promises promises() const;
  // Writes the same promises as a new generation. Returns its number, which grows as long as the file lives.
  absl::StatusOr<uint64_t> Renew();

  // Returns when the promises are durable. Promises that wait while another write is under way go into the next one
  // together. Any error is final: the caller stops promising. Null `locks` stay as they are.
  [[nodiscard]] absl::Status SetLog(uint64_t last_index, uint64_t last_index_term, uint64_t term,
                                    uint64_t vote, const consensus::Locks* locks = nullptr);
  [[nodiscard]] absl::Status SetSigned(uint64_t size, const Digest& root, const Digest& head);

  // Counts the writes that are on the disk.
  uint64_t generation() const {
    const std::lock_guard lock(mutex_);
    return generation_;
  }

 private:
  DurableMark(std::unique_ptr<FixedFile> file, Promises promises, uint64_t generation)
      : file_(std::move(file)), wanted_(promises), written_(promises), generation_(generation) {}
  absl::Status Change(const std::function<void(Promises&)>& change);
  // Writes what is wanted, as a new generation.
  absl::Status Write() ABSL_EXCLUSIVE_LOCKS_REQUIRED(writing_);

  std::mutex writing_;  // held for as long as a write takes
  const std::unique_ptr<FixedFile> file_ ABSL_GUARDED_BY(writing_);
  mutable std::mutex mutex_;
  Promises wanted_ ABSL_GUARDED_BY(mutex_);
  Promises written_ ABSL_GUARDED_BY(mutex_);
  uint64_t generation_ ABSL_GUARDED_BY(mutex_);  // of written_
};

}  // namespace symbolon::storage
