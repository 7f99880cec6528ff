#pragma once
// The client lists that a node has (ledger/members/client_list.h), in memory and in the folder clients/ of its data.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>

#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "ledger/members/client_list.h"
#include "ledger/members/membership.h"
#include "node/log.h"
#include "storage/disk/disk.h"

namespace symbolon::node {

// Thread-safe.
class HeldLists {
 public:
  // The most lists kept of one steward while none covers another. The steward's next list covers them all.
  static constexpr size_t kMaxOfSteward = 4;

  struct Held {
    Digest digest{};
    Bytes bytes;
    ledger::ClientList list;
  };
  using All = std::vector<std::shared_ptr<const Held>>;  // ascending by digest

  // `disk` and `log` must outlive it.
  HeldLists(storage::Disk* disk, Logger* log, std::string folder, const Digest& network)
      : disk_(disk), log_(log), folder_(std::move(folder)), network_(network) {}

  // A damaged file is left out: the other nodes have the list.
  absl::Status Load();

  // Does not wait for the disk.
  std::shared_ptr<const All> all() const;

  // Stores a list. Returns OK once it, or a list that covers it, is on disk. Fails with InvalidArgument if it does not count
  // under these members, and with Unavailable if it may count later.
  absl::Status Take(Bytes bytes, const ledger::Membership& members);

  // Removes the lists that others cover. That of a former steward stays for its revocations, until a list counts that was
  // signed at a later version of the registry.
  void Tidy(const ledger::Membership& members);

 private:
  std::string FileOf(const Digest& digest) const;
  void Publish(All lists);
  void TidyLocked(const ledger::Membership& members) ABSL_EXCLUSIVE_LOCKS_REQUIRED(writing_);

  storage::Disk* const disk_;
  Logger* const log_;
  const std::string folder_;
  const Digest network_;
  std::mutex writing_;
  mutable std::mutex mutex_;
  std::shared_ptr<const All> all_ ABSL_GUARDED_BY(mutex_) = std::make_shared<const All>();
};

}  // namespace symbolon::node
