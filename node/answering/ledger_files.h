#pragma once
// The ledger as files of an export (docs/specification/formats.md section 12.1), so that anybody can follow it with a web client.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include "base/bytes.h"
#include "node/answering/outside_witnesses.h"
#include "node/answering/queries.h"
#include "node/answering/snapshots.h"
#include "node/applying/applying.h"
#include "node/clients/named_clients.h"
#include "node/context.h"

namespace symbolon::node {

struct LedgerFile {
  Bytes bytes;
  bool is_final = false;  // it will never change
};

// Thread-safe. May wait for the disk.
class LedgerFiles {
 public:
  // All must outlive it. While `may_serve` gives an error, so does Read.
  LedgerFiles(const Context* context, const Applying* applying, const Queries* queries,
              const OutsideWitnesses* witnesses, const NamedClients* clients, Snapshots* snapshots,
              std::function<absl::Status()> may_serve)
      : context_(context),
        applying_(applying),
        queries_(queries),
        witnesses_(witnesses),
        clients_(clients),
        snapshots_(snapshots),
        may_serve_(std::move(may_serve)) {}

  // `name` as in an export, or "cosigned": the newest checkpoint that outside witnesses have cosigned, or "keys": with which the
  // members sign checkpoints, or a file of "clients/" (docs/specification/formats.md section 4.3) or "status/" (section 8.1).
  // NotFound: there is no such file, or not yet. OutOfRange: there is no update since then.
  absl::StatusOr<LedgerFile> Read(std::string_view name) const;

 private:
  // Hundreds of mirrors ask for the same newest files.
  struct Recent {
    std::shared_ptr<const FinalHead> head;
    api::NewestHead newest;  // of that head
    std::deque<std::pair<std::string, Bytes>> files;
    size_t bytes = 0;  // of the files
  };

  absl::StatusOr<api::NewestHead> ReadHead() const;
  absl::StatusOr<Bytes> ReadFinal(std::string_view name) const;
  absl::StatusOr<Bytes> ReadTile(std::string_view name) const;
  absl::StatusOr<LedgerFile> ReadClients(std::string_view name) const;
  absl::StatusOr<Bytes> ReadStatuses(std::string_view name) const;
  Bytes Keys() const;

  const Context* const context_;
  const Applying* const applying_;
  const Queries* const queries_;
  const OutsideWitnesses* const witnesses_;
  const NamedClients* const clients_;
  Snapshots* const snapshots_;
  const std::function<absl::Status()> may_serve_;
  mutable std::mutex mutex_;
  mutable Recent recent_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::node
