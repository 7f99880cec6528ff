#include "node/mirroring/import.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <mutex>
#include <utility>

#include "base/monotonic_condition.h"
#include "base/status_macros.h"
#include "node/applying/applying.h"
#include "node/context.h"
#include "node/mirroring/export_folder.h"
#include "node/mirroring/log_copier.h"
#include "node/stored_ledger.h"

namespace symbolon::node {
namespace {

absl::Status RefuseExport(const absl::Status& why, const std::string& folder) {
  return Annotate(why, fmt::format("the export {} is refused", folder));
}

// The calling thread verifies and writes entries, while Applying's worker applies the previous ones.
class Importer {
 public:
  Importer(Context* context, StoredLedger* stored, const ImportProgress& progress)
      : context_(context), stored_(stored), progress_(progress) {}

  absl::StatusOr<Imported> Run(ExportFolder& source, const std::string& folder) {
    const ledger::Head& head = source.head.head;
    size_ = head.size;
    const uint64_t had = std::min(stored_->log->LastIndex().value(), size_);
    progress_(had, size_);
    RETURN_IF_ERROR(OpenApplying());
    LogCopier copier(stored_->log.get(), applying_.get(), std::bind_front(&Importer::Persist, this));
    RETURN_IF_ERROR(copier.LoadTree(consensus::Index(had)));
    RETURN_IF_ERROR(RefuseExport(CheckSameHistory(copier.tree(), source), folder));
    const Imported imported{size_, size_ - had, head.ledger_root};
    if (copier.tree().size() > size_) return imported;

    StartApplying(source.head);
    if (had > 0) applying_->OnApplicable(consensus::Index(had));
    const absl::Status copied = copier.CopyUpTo(head, &source.tiles, source.read);
    RETURN_IF_ERROR(own_failure_);
    RETURN_IF_ERROR(RefuseExport(copied, folder));
    RETURN_IF_ERROR(Await([&] { return applying_->applied() >= size_; }));
    // Applying has ignored the head so far if the voters have changed on the way. Now it compares it with its own state.
    applying_->Deliver(0, HeadNews{0, source.head});
    RETURN_IF_ERROR(Await([&] { return applying_->view()->head_size() >= size_; }));
    return imported;
  }

 private:
  absl::Status OpenApplying() {
    ASSIGN_OR_RETURN(applying_, Applying::Open(context_, stored_->log.get(), stored_->ledger.get(),
                                               std::move(stored_->state), /*may_sign=*/false));
    return Trouble();
  }

  void StartApplying(const ledger::SignedHead& head) {
    applying_->Start({.applied = [this](consensus::Index) { Wake(); },
                      .published = [this](const ReadViewPtr&) { Wake(); },
                      .send = [](uint64_t, const HeadMessage&) {},
                      .no_heads = [] {}});
    applying_->Deliver(0, HeadNews{0, head});  // A node without a leader applies up to the size that 0 names.
  }

  absl::Status CheckSameHistory(const ledger::CompactRange& own, ExportFolder& source) const {
    bool is_same = false;
    if (own.size() <= size_) {
      ASSIGN_OR_RETURN(is_same, source.tiles.BeginsWith(own));
    } else {
      ASSIGN_OR_RETURN(const Digest root, stored_->ledger->RootAt(size_));
      is_same = root == source.head.head.ledger_root;
    }
    if (is_same) return absl::OkStatus();
    return absl::FailedPreconditionError(fmt::format(
        "its first {} entries are not those in this node's log. The log may end in entries that were never "
        "committed: let the node hear a leader, and try again. Otherwise the ledger has two histories",
        std::min(own.size(), size_)));
  }

  // Only one write waits to be applied. That bounds the memory, and the work of a start after a kill.
  absl::Status Persist(const storage::LogWrite& write) {
    const consensus::Index last = stored_->log->LastIndex();
    own_failure_ = Await([&] { return applying_->applied() >= last.value(); });
    RETURN_IF_ERROR(own_failure_);
    stored_->store->CheckSpace().IgnoreError();  // It lets compactions run while there is room.
    own_failure_ = stored_->log->Persist(write);
    if (own_failure_.ok()) progress_(write.append.back().index.value(), size_);
    return own_failure_;
  }

  // A node stops signing when an entry is false, or when its state is not the signed one.
  absl::Status Trouble() const {
    if (!context_->failed() && !context_->signing_stopped) return absl::OkStatus();
    return absl::InternalError(context_->last_error());
  }

  void Wake() {
    const std::lock_guard lock(mutex_);
    changed_.NotifyOne();
  }

  absl::Status Await(const std::function<bool()>& is_done) {
    constexpr std::chrono::milliseconds kCheckForTrouble{100};
    const std::lock_guard lock(mutex_);
    while (!is_done() && Trouble().ok()) changed_.WaitFor(mutex_, kCheckForTrouble);
    return Trouble();
  }

  Context* const context_;
  StoredLedger* const stored_;
  const ImportProgress& progress_;
  uint64_t size_ = 0;         // The export has so many entries.
  absl::Status own_failure_;  // The export is not to blame for this failure.
  std::mutex mutex_;
  MonotonicCondition changed_;
  std::unique_ptr<Applying> applying_;  // It comes last, because its worker calls Wake.
};

}  // namespace

absl::StatusOr<Imported> ImportExport(NodeOptions options, const std::string& folder,
                                      const ImportProgress& progress) {
  ASSIGN_OR_RETURN(NodeFiles files, LoadNodeFiles(options.config));
  absl::StatusOr<ExportFolder> source = OpenExportFolder(folder, options.config, files);
  if (!source.ok()) return RefuseExport(source.status(), folder);
  Context context(std::move(options), std::move(files), [](const absl::Status&) {});
  ASSIGN_OR_RETURN(StoredLedger stored, OpenStoredLedger(context));
  absl::StatusOr<Imported> imported = Importer(&context, &stored, progress).Run(*source, folder);
  const absl::Status closed = stored.store->Close();
  return imported.ok() && !closed.ok() ? closed : imported;
}

}  // namespace symbolon::node
