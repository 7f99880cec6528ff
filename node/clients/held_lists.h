#pragma once
// Stores a node's client lists, in memory and in the data folder's clients/. A client list holds an agency's admitted
// and revoked client keys, and is signed by a steward, one of the agency's signatories (ledger/members/client_list.h).

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>

#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "ledger/members/client_list.h"
#include "ledger/members/membership.h"
#include "node/data_folder.h"
#include "node/log.h"
#include "storage/disk/disk.h"

namespace symbolon::node {

// Thread-safe.
class HeldLists {
 public:
  // A steward may have signed several lists of which none supersedes another. At most this many are stored. The
  // steward's next list supersedes them all.
  static constexpr size_t kMaxOfSteward = 4;

  struct Held {
    Digest digest{};
    Bytes bytes;
    ledger::ClientList list;
  };
  using All = std::vector<std::shared_ptr<const Held>>;  // ascending by digest

  // `disk`, `data` and `log` must outlive this object.
  HeldLists(storage::Disk* disk, DataFolder* data, Logger* log, std::string folder, const Digest& network)
      : disk_(disk), data_(data), log_(log), folder_(std::move(folder)), network_(network) {}

  // Loads the lists from disk. A damaged file is skipped, because other nodes can supply the list again. A file
  // that cannot be read is an error.
  absl::Status Load();

  // Returns the stored lists, without waiting for the disk.
  std::shared_ptr<const All> all() const;

  // Stores a list. Returns OK once the list, or a list that supersedes it, is on disk. Fails with InvalidArgument if
  // the list is not valid under `members`, and with Unavailable if it refers to a newer version of the member registry.
  absl::Status Take(Bytes bytes, const ledger::Membership& members);

  // Removes superseded lists. A former steward's list is kept for its revocations, until the agency has a valid list
  // that was signed at a later version of the registry.
  void Tidy(const ledger::Membership& members);

 private:
  std::string FileOf(const Digest& digest) const;
  // Makes all() return `lists`.
  void Publish(All lists);
  void TidyLocked(const ledger::Membership& members) ABSL_EXCLUSIVE_LOCKS_REQUIRED(writing_);

  storage::Disk* const disk_;
  DataFolder* const data_;
  Logger* const log_;
  const std::string folder_;
  const Digest network_;
  std::mutex writing_;
  mutable std::mutex mutex_;
  std::shared_ptr<const All> all_ ABSL_GUARDED_BY(mutex_) = std::make_shared<const All>();
};

}  // namespace symbolon::node
