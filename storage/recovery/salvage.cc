#include "storage/recovery/salvage.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>

#include "base/status_macros.h"
#include "storage/disk/database.h"
#include "storage/keys.h"
#include "storage/log/entry_rows.h"
#include "storage/log/raft_state.h"
#include "storage/recovery/entry_check.h"
#include "storage/store_files.h"
#include "storage/store_stamp.h"

namespace symbolon::storage {
namespace {

using consensus::Index;

constexpr size_t kBatchBytes = size_t{4} << 20;

struct Copied {
  Index last;
  std::string damage;  // why the copy ends there; empty when it has the whole log
};

absl::StatusOr<Copied> CopyLog(const Database& from, const Database* ledger, Database* to) {
  Copied copied;
  rocksdb::WriteBatch batch;
  for (LogChecker log(from, ledger, 1);;) {
    const Index index(log.next_index());
    absl::StatusOr<StoredEntry> entry = log.Next();
    if (absl::IsOutOfRange(entry.status())) break;
    if (absl::IsDataLoss(entry.status())) {
      copied.damage = std::string(entry.status().message());
      break;
    }
    RETURN_IF_ERROR(entry.status());  // the disk does not answer, which says nothing about the entry
    auto data = std::make_shared<const consensus::EntryData>(
        consensus::EntryData{std::move(entry->header), std::move(entry->body)});
    PutEntry(*to, {index, entry->term, entry->kind, std::move(data)}, &batch);
    copied.last = index;
    if (batch.GetDataSize() < kBatchBytes) continue;
    RETURN_IF_ERROR(to->Write(&batch, /*sync=*/false, "copying the log"));
    batch.Clear();
  }
  // An index that cannot be read is no loss: the leader says what is committed.
  if (const auto committed = StoredCommitted(from); committed.ok()) {
    batch.Put(to->handle(Family::kRaft), ToSlice(kCommittedKey),
              U64Key(std::min(*committed, copied.last).value()));
  }
  // Likewise certificates: the mark has their positions.
  if (const auto locks = StoredLocks(from, {}); locks.ok() && !locks->lock.empty())
    batch.Put(to->handle(Family::kRaft), ToSlice(kLocksKey), consensus::EncodeLocks(*locks));
  RETURN_IF_ERROR(to->Write(&batch, /*sync=*/false, "copying the log"));
  return copied;
}

absl::Status CheckSpace(const Options& options) {
  Disk& disk = *options.disk;
  if (!disk.Exists(LogPath(options))) return absl::OkStatus();
  ASSIGN_OR_RETURN(const uint64_t used, disk.UsedBytes(LogPath(options)));
  const uint64_t needed = used + options.reserve_bytes;
  ASSIGN_OR_RETURN(uint64_t free, disk.FreeBytes(options.dir));
  if (free < needed) {  // what an earlier salvage has left goes at the end of this one in any case
    RETURN_IF_ERROR(disk.RemoveFolder(DamagedLogPath(options)));
    ASSIGN_OR_RETURN(free, disk.FreeBytes(options.dir));
  }
  if (free >= needed) return absl::OkStatus();
  return absl::ResourceExhaustedError(fmt::format(
      "{} is damaged, and its log must be copied: {} bytes are free, {} are needed: make room and "
      "start again",
      LogPath(options), free, needed));
}

}  // namespace

absl::StatusOr<std::string> Salvage(const Options& options, const Identity& identity,
                                    const Database* ledger) {
  RETURN_IF_ERROR(CheckSpace(options));
  Disk& disk = *options.disk;
  Options quiet = options;
  quiet.warn = nullptr;
  ASSIGN_OR_RETURN(const auto to, disk.OpenDatabase(quiet, NewLogPath(options), Content::kLog,
                                                    WalEnd::kStopAtDamage, Access::kCreate));
  const auto from =
      disk.OpenDatabase(quiet, LogPath(options), Content::kLog, WalEnd::kStopAtDamage, Access::kRead);
  Copied copied;
  if (from.ok()) {
    Bytes owner;
    if ((*from)->Get(Family::kMeta, kIdentityKey, &owner).ok() && owner != EncodeIdentity(identity)) {
      return absl::FailedPreconditionError(
          "the damaged log belongs to another node than the file STORE beside it says");
    }
    ASSIGN_OR_RETURN(copied, CopyLog(**from, ledger, to.get()));
  } else if (absl::IsDataLoss(from.status())) {
    copied.damage = std::string(from.status().message());
  } else {
    return from.status();
  }
  rocksdb::WriteBatch batch;
  batch.Put(to->handle(Family::kMeta), ToSlice(kIdentityKey), EncodeIdentity(identity));
  RETURN_IF_ERROR(to->Write(&batch, /*sync=*/true, "stamping the new database"));
  RETURN_IF_ERROR(to->FlushAndClose());

  if (disk.Exists(LogPath(options))) {
    RETURN_IF_ERROR(disk.RemoveFolder(DamagedLogPath(options)));
    RETURN_IF_ERROR(disk.RenameFolder(LogPath(options), DamagedLogPath(options)));
  }
  RETURN_IF_ERROR(FinishSalvage(options));
  return fmt::format(
      "{} is damaged and kept as {}. The log is used up to entry {}{}; derived state is made again",
      LogPath(options), DamagedLogPath(options), copied.last,
      copied.damage.empty() ? "" : fmt::format(", and ends there ({})", copied.damage));
}

// The damaged database is renamed only when the new one is complete.
absl::Status FinishSalvage(const Options& options) {
  Disk& disk = *options.disk;
  if (disk.Exists(LogPath(options))) return disk.RemoveFolder(NewLogPath(options));
  if (!disk.Exists(NewLogPath(options))) return absl::OkStatus();
  return disk.RenameFolder(NewLogPath(options), LogPath(options));
}

}  // namespace symbolon::storage
