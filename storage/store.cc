#include "storage/store.h"

#include <fmt/format.h>

#include <future>

#include "base/status_macros.h"
#include "storage/disk/database.h"
#include "storage/disk/rocks_database.h"
#include "storage/keys.h"
#include "storage/ledger/stored_state.h"
#include "storage/log/durable_mark.h"
#include "storage/log/raft_state.h"
#include "storage/recovery/salvage.h"
#include "storage/recovery/startup_check.h"
#include "storage/store_files.h"
#include "storage/store_stamp.h"

namespace symbolon::storage {
namespace {

// With so many times the reserve free, a compaction may begin: one takes some 700 MiB at most (a table file
// of a level, and those of the next that it overlaps).
constexpr uint64_t kCompactionReserves = 4;

absl::Status CheckInnerIdentity(const Database& database, const Identity& identity) {
  Bytes value;
  const absl::Status status = database.Get(Family::kMeta, kIdentityKey, &value);
  if (absl::IsNotFound(status)) return absl::DataLossError("the database does not say whose it is");
  RETURN_IF_ERROR(status);
  if (value != EncodeIdentity(identity)) {
    return absl::FailedPreconditionError(
        "the database belongs to another node than the file STORE beside it says");
  }
  return absl::OkStatus();
}

// Stamps a ledger that was just made. That of another node is as good as a damaged one.
absl::Status CheckOwner(Database* ledger, const Identity& identity) {
  Bytes owner;
  const absl::Status status = ledger->Get(Family::kMeta, kIdentityKey, &owner);
  if (absl::IsNotFound(status)) {
    rocksdb::WriteBatch batch;
    batch.Put(ledger->handle(Family::kMeta), ToSlice(kIdentityKey), EncodeIdentity(identity));
    return ledger->Write(&batch, /*sync=*/false, "stamping the ledger");
  }
  RETURN_IF_ERROR(status);
  return owner == EncodeIdentity(identity) ? absl::OkStatus()
                                           : absl::DataLossError("the ledger is another node's");
}

// Creation can be interrupted anywhere and run again: STORE comes last, and nothing is promised before it
// stands.
absl::Status Create(const Options& options, const Identity& identity) {
  RETURN_IF_ERROR(options.disk->MakeFolder(options.dir));
  if (options.disk->Exists(MarkPath(options))) {
    ASSIGN_OR_RETURN(const Promises promises, DurableMark::Read(*options.disk, MarkPath(options)));
    if (!(promises == Promises{})) {
      return absl::DataLossError(
          fmt::format("{} is missing, but the node has been in use: put the file back, or replace the node "
                      "under a new identity",
                      StampPath(options)));
    }
  } else {
    RETURN_IF_ERROR(DurableMark::Create(options.disk, MarkPath(options)));
  }
  ASSIGN_OR_RETURN(const std::unique_ptr<Database> database,
                   options.disk->OpenDatabase(options, LogPath(options), Content::kLog, WalEnd::kStopAtDamage,
                                              Access::kCreate));
  ASSIGN_OR_RETURN(const consensus::Index last, StoredLastIndex(*database));
  if (last != consensus::Index(0)) {
    return absl::DataLossError(fmt::format(
        "{} is missing, but the database beside it holds entries: put the file back", StampPath(options)));
  }
  rocksdb::WriteBatch batch;
  batch.Put(database->handle(Family::kMeta), ToSlice(kIdentityKey), EncodeIdentity(identity));
  RETURN_IF_ERROR(database->Write(&batch, /*sync=*/true, "stamping the database"));
  RETURN_IF_ERROR(database->FlushAndClose());
  return options.disk->Replace(StampPath(options), EncodeStamp({kStoreFormat, identity}), 0600);
}

// Without the mark nobody knows what was promised, and the node may not take part any more (L9, L18).
absl::StatusOr<Promises> ReadPromises(const Options& options) {
  auto promises = DurableMark::Read(*options.disk, MarkPath(options));
  if (!absl::IsNotFound(promises.status())) return promises;
  return absl::DataLossError(fmt::format(
      "{} is missing, so what this node has promised (votes, acknowledged entries) is unknown; put the file "
      "back, or replace the node under a new identity",
      MarkPath(options)));
}

// A power cut may leave an unfinished write at the end of RocksDB's log, which nobody was told of. It must not keep the
// node from starting, and costs no copy of the log. The mark decides whether the damage is of that kind, before anything
// is changed.
absl::StatusOr<std::unique_ptr<Database>> OpenLogDatabase(const Options& options, const Promises& promises) {
  const std::string dir = LogPath(options);
  auto whole = options.disk->OpenDatabase(options, dir, Content::kLog, WalEnd::kMustBeWhole, Access::kWrite);
  if (whole.ok() || !absl::IsDataLoss(whole.status())) return whole;
  {
    const auto probe =
        options.disk->OpenDatabase(options, dir, Content::kLog, WalEnd::kStopAtDamage, Access::kRead);
    if (!probe.ok()) return whole.status();  // the damage is elsewhere than in the log
    ASSIGN_OR_RETURN(const PromiseCheck kept, ComparePromises(**probe, promises));
    if (!kept.lost_log.empty() || !kept.lost_hard_state.empty()) return whole.status();
  }
  if (options.warn) {
    options.warn(fmt::format(
        "the write-ahead log in {} ends in an incomplete write, as after loss of power; everything that was "
        "promised is before it; the rest is cut",
        dir));
  }
  return options.disk->OpenDatabase(options, dir, Content::kLog, WalEnd::kStopAtDamage, Access::kWrite);
}

}  // namespace

Store::Store(Options options, Identity identity) : options_(std::move(options)), identity_(identity) {
  if (!options_.cache)
    options_.cache = MakeCache(options_.block_cache_bytes / 2 + options_.write_buffer_bytes);
}

absl::StatusOr<std::unique_ptr<Store>> Store::Open(const Options& options, const Identity& identity) {
  if (!options.disk->Exists(StampPath(options))) {
    if (!options.create_if_missing) {
      return absl::NotFoundError(fmt::format("{} holds no store (there is no file STORE)", options.dir));
    }
    RETURN_IF_ERROR(Annotate(Create(options, identity), "creating a store in " + options.dir));
  }
  RETURN_IF_ERROR(CheckStamp(*options.disk, StampPath(options), identity));
  ASSIGN_OR_RETURN(const Promises promises, ReadPromises(options));
  auto store = std::unique_ptr<Store>(new Store(options, identity));
  const auto context = [&](const absl::Status& status) { return Annotate(status, "store " + options.dir); };
  // The ledger first: it has the hashes by which the log is checked.
  RETURN_IF_ERROR(context(store->OpenLedger()));
  // The one part that grows with the ledger takes another core, while the log is opened.
  std::future<absl::Status> state;
  if (store->defers_check_)
    state = std::async(std::launch::async, CheckState, std::cref(*store->ledger_), std::cref(options));
  // Under the ledger's lock: another process may be in the middle of a salvage.
  RETURN_IF_ERROR(Annotate(FinishSalvage(options), "ending a salvage in " + options.dir));
  absl::Status opened = store->OpenLog(promises);
  if (absl::IsDataLoss(opened)) {
    store->log_.reset();  // without a flush: a damaged log is left as it is
    store->Found(std::string(opened.message()));
    auto finding = Salvage(options, identity, store->ledger_.get());
    RETURN_IF_ERROR(context(finding.status()));
    store->Found(*std::move(finding));
    opened = store->OpenLog(promises);
  }
  RETURN_IF_ERROR(context(opened));
  if (state.valid()) store->CheckSpace().IgnoreError();  // it waits for the disk, so meanwhile
  const absl::Status of_state = state.valid() ? state.get() : absl::OkStatus();
  if (absl::IsDataLoss(of_state)) {
    store.reset();
    Options thorough = options;
    thorough.verify = Verification::kFull;
    return Open(thorough, identity);
  }
  RETURN_IF_ERROR(context(of_state));
  RETURN_IF_ERROR(context(store->CheckLedgerIsBehindLog()));
  RETURN_IF_ERROR(options.disk->Remove(DamagePath(options)));
  for (Database* const database : {store->log_.get(), store->ledger_.get()}) {
    database->OnDamage([raw = store.get()](const absl::Status& status) { raw->NoteDamage(status); });
  }
  store->CheckSpace().IgnoreError();
  return store;
}

bool Store::ChecksEverything() const {
  if (options_.verify == Verification::kFull || options_.disk->Exists(DamagePath(options_))) return true;
  return options_.verify == Verification::kAuto && IsSmall(*ledger_);
}

absl::Status Store::OpenLedger() {
  for (const bool again : {false, true}) {
    auto opened = options_.disk->OpenDatabase(options_, LedgerPath(options_), Content::kLedger,
                                              WalEnd::kStopAtDamage, Access::kCreate);
    absl::Status status = opened.status();
    if (opened.ok()) {
      ledger_ = *std::move(opened);
      status = CheckOwner(ledger_.get(), identity_);
      const bool full = ChecksEverything();
      defers_check_ = !full && options_.verify == Verification::kAuto;
      if (status.ok() && !defers_check_) status = CheckState(*ledger_, options_);
      if (status.ok()) status = CheckLedger(*ledger_, full);
    }
    if (!absl::IsDataLoss(status) || again) return status;
    RETURN_IF_ERROR(DropLedger(std::string(status.message())));
  }
  return absl::OkStatus();
}

absl::Status Store::DropLedger(const std::string& why) {
  Found(fmt::format("{}: {} is made again from the log", why, LedgerPath(options_)));
  ledger_.reset();
  compaction_is_paused_ = true;  // in the new one
  return options_.disk->RemoveFolder(LedgerPath(options_));
}

absl::Status Store::OpenLog(const Promises& promises) {
  ASSIGN_OR_RETURN(log_, OpenLogDatabase(options_, promises));
  RETURN_IF_ERROR(CheckInnerIdentity(*log_, identity_));
  // Only now, because a process that is kept out by the lock of a database must not write to the mark.
  ASSIGN_OR_RETURN(mark_, DurableMark::Open(options_.disk, MarkPath(options_)));
  ASSIGN_OR_RETURN(incarnation_, mark_->Renew());
  RETURN_IF_ERROR(KeepPromises(promises));
  ASSIGN_OR_RETURN(const AppliedRow applied, LoadAppliedRow(*ledger_));
  ASSIGN_OR_RETURN(const consensus::Index last, StoredLastIndex(*log_));
  // A ledger that is ahead is dropped, and with it the hashes that a later check would need.
  const bool full =
      ChecksEverything() || (options_.verify == Verification::kAuto && applied.index > last.value());
  ASSIGN_OR_RETURN(const consensus::Index committed, StoredCommitted(*log_));
  unchecked_through_ = full ? 0 : committed.value();
  if (full) defers_check_ = false;
  return CheckLog(*log_, *ledger_, full);
}

// The log has lost entries that were applied.
absl::Status Store::CheckLedgerIsBehindLog() {
  ASSIGN_OR_RETURN(const AppliedRow applied, LoadAppliedRow(*ledger_));
  ASSIGN_OR_RETURN(const consensus::Index last, StoredLastIndex(*log_));
  if (applied.index <= last.value()) return absl::OkStatus();
  RETURN_IF_ERROR(
      DropLedger(fmt::format("the log ends at entry {}, but entry {} was applied", last, applied.index)));
  return OpenLedger();
}

absl::Status Store::KeepPromises(const Promises& promises) {
  ASSIGN_OR_RETURN(const PromiseCheck check, ComparePromises(*log_, promises));
  RETURN_IF_ERROR(StoredLocks(*log_, promises).status());  // damage is found while it can be salvaged
  if (!check.lost_log.empty()) {
    report_.standing = Standing::kRecovering;
    report_.promised = {consensus::Index(promises.last_index), consensus::Term(promises.last_index_term)};
    Found(check.lost_log +
          ": until this node has the entries again, from a leader, it votes as if it had them and does not "
          "stand for leader");
    ASSIGN_OR_RETURN(const std::string dropped, DropCutBranch(log_.get(), promises));
    if (!dropped.empty()) Found(dropped + " are of a branch that this node had cut, and are dropped");
  }
  if (check.lost_hard_state.empty()) return absl::OkStatus();
  Found(fmt::format("{}: term {} and vote {} are taken from the durable mark", check.lost_hard_state,
                    check.binding.term, check.binding.vote ? check.binding.vote->value() : 0));
  rocksdb::WriteBatch batch;
  batch.Put(log_->handle(Family::kRaft), ToSlice(kHardStateKey), EncodeHardState(check.binding));
  return log_->Write(&batch, /*sync=*/true, "restoring term and vote");
}

void Store::Found(std::string finding) {
  if (options_.warn) options_.warn(finding);
  report_.findings.push_back(std::move(finding));
}

void Store::NoteDamage(const absl::Status& status) {
  if (!absl::IsDataLoss(status) || log_->read_only()) return;
  {
    const std::lock_guard lock(damage_mutex_);
    if (!noted_damage_.ok()) return;
    noted_damage_ = status;
  }
  const absl::Status noted =
      options_.disk->Replace(DamagePath(options_), std::string(status.message()) + "\n", 0600);
  if (!noted.ok() && options_.warn) options_.warn(std::string(noted.message()));
}

absl::Status Store::noted_damage() const {
  const std::lock_guard lock(damage_mutex_);
  return noted_damage_;
}

absl::StatusOr<std::unique_ptr<Store>> Store::OpenReadOnlyForExport(const Options& options) {
  ASSIGN_OR_RETURN(const Stamp stamp, ReadStamp(*options.disk, StampPath(options)));
  auto store = std::unique_ptr<Store>(new Store(options, stamp.identity));
  const auto open = [&](const std::string& dir, Content content) {
    return options.disk->OpenDatabase(options, dir, content, WalEnd::kSkipDamage, Access::kReadUnverified);
  };
  ASSIGN_OR_RETURN(store->log_, open(LogPath(options), Content::kLog));
  ASSIGN_OR_RETURN(store->ledger_, open(LedgerPath(options), Content::kLedger));
  return store;
}

Store::~Store() {
  Close().IgnoreError();
}

absl::Status Store::Close() {
  absl::Status status;
  for (Database* const database : {ledger_.get(), log_.get()}) {
    if (database != nullptr) status.Update(database->FlushAndClose());
  }
  return status;
}

absl::StatusOr<Store::Space> Store::CheckSpace() {
  ASSIGN_OR_RETURN(const uint64_t free, options_.disk->FreeBytes(options_.dir));
  const uint64_t reserve = options_.reserve_bytes;
  space_is_low_ = free < (space_is_low_ ? reserve + reserve / 8 : reserve);
  // A compaction writes its outcome before it gives its inputs back; one that finds the disk full is the end
  // of the process.
  const uint64_t enough = kCompactionReserves * reserve;
  const bool pause = free < (compaction_is_paused_ ? enough + reserve / 2 : enough);
  if (pause != compaction_is_paused_) {
    absl::Status status = log_->PauseCompaction(pause);
    status.Update(ledger_->PauseCompaction(pause));
    if (status.ok()) compaction_is_paused_ = pause;  // else the next look tries again
    if (!status.ok() && options_.warn) options_.warn(std::string(status.message()));
  }
  return Space{free, space_is_low_};
}

absl::Status Store::CheckReserve(uint64_t bytes) const {
  if (options_.reserve_bytes == 0) return absl::OkStatus();
  const auto free = options_.disk->FreeBytes(options_.dir);
  if (!free.ok() || *free >= options_.reserve_bytes / 2 + bytes) return absl::OkStatus();
  return absl::ResourceExhaustedError(
      fmt::format("{}: {} bytes are free: proposals wait until there is space; nothing was written",
                  options_.dir, *free));
}

uint64_t Store::MemoryBytes() const {
  return log_->MemoryBytes();  // of the cache that both share
}

absl::Status Store::failure() const {
  absl::Status status = log_->failure();
  status.Update(ledger_->failure());
  return status;
}

uint64_t Store::mark_writes() const {
  return mark_->generation();
}

}  // namespace symbolon::storage
