#include "storage/disk/rocks_database.h"

#include <fmt/format.h>
#include <rocksdb/cache.h>
#include <rocksdb/convenience.h>
#include <rocksdb/table.h>
#include <rocksdb/version.h>
#include <rocksdb/write_buffer_manager.h>
#include <sys/resource.h>
#if __has_include(<rocksdb/advanced_cache.h>)
#include <rocksdb/advanced_cache.h>
#endif

#include <algorithm>
#include <iterator>
#include <limits>
#include <vector>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "storage/disk/memory_only.h"
#include "storage/disk/no_options_files.h"

namespace symbolon::storage {
namespace {

constexpr size_t kCacheShardBits = 4;

rocksdb::WALRecoveryMode RecoveryMode(WalEnd wal_end) {
  switch (wal_end) {
    case WalEnd::kMustBeWhole:
      return rocksdb::WALRecoveryMode::kAbsoluteConsistency;
    case WalEnd::kStopAtDamage:
      return rocksdb::WALRecoveryMode::kPointInTimeRecovery;
    case WalEnd::kSkipDamage:
      break;
  }
  return rocksdb::WALRecoveryMode::kSkipAnyCorruptedRecords;
}

// Each of the two databases has half of what the options allow.
size_t WriteBufferBytes(const Options& options) {
  return options.write_buffer_bytes / 2;
}

// Tables stay open, so that no read waits until another one has opened a table. A large ledger has more tables than the process may
// have descriptors. There are two databases, each table has two descriptors (memory_only.h), and connections may take half of all.
int MaxOpenTables() {
  rlimit files = {};
  getrlimit(RLIMIT_NOFILE, &files);
  constexpr rlim_t kShare = 10, kMost = 1 << 20;
  return static_cast<int>(std::min(files.rlim_cur / kShare, kMost));
}

// A folder must open with Debian's RocksDB 7.8, whichever version has written it. So no default decides about a format.
void PinFormat(rocksdb::DBOptions& db) {
  db.wal_compression = rocksdb::kNoCompression;
  db.write_dbid_to_manifest = false;
#if ROCKSDB_MAJOR >= 10
  db.write_identity_file = true;
  db.track_and_verify_wals = false;
#endif
}

void PinFormat(rocksdb::BlockBasedTableOptions& table) {
  table.format_version = 5;
  table.checksum = rocksdb::kXXH3;
  table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  table.data_block_index_type = rocksdb::BlockBasedTableOptions::kDataBlockBinarySearch;
#if ROCKSDB_MAJOR >= 11
  table.separate_key_value_in_data_block = false;
  table.uniform_cv_threshold = -1;
#endif
}

rocksdb::DBOptions MakeDbOptions(const Options& options, WalEnd wal_end, Access access,
                                 const std::shared_ptr<rocksdb::Cache>& cache, rocksdb::Env* env) {
  const bool create = access == Access::kCreate;
  rocksdb::DBOptions db;
  PinFormat(db);
  db.create_if_missing = create;
  db.create_missing_column_families = create;
  db.paranoid_checks = wal_end != WalEnd::kSkipDamage;
  db.wal_recovery_mode = RecoveryMode(wal_end);
  // A log file that was synced and is gone, or shorter, is an error instead of an old state.
  db.track_and_verify_wals_in_manifest = true;
  // All families are flushed together, so that a log file that is still there holds more than any table file.
  // Else RocksDB replays nothing of a log with a damaged file, as some family would be ahead of the others.
  db.atomic_flush = true;
  // RocksDB must not resume by itself after an I/O error in the background (LV-14). This setting does not cover a full disk, from
  // which it recovers on another path. Database::Write makes the first write that fails final in either case.
  db.max_bgerror_resume_count = 0;
  db.max_open_files = MaxOpenTables();
  db.avoid_unnecessary_blocking_io = true;
  db.max_file_opening_threads = 8;  // they wait for the disk
  db.skip_stats_update_on_db_open = true;
  db.max_background_jobs = 2;
  db.max_total_wal_size = std::max<uint64_t>(WriteBufferBytes(options) * 4, uint64_t{16} << 20);
  db.max_manifest_file_size = uint64_t{4} << 20;
  db.keep_log_file_num = 1;
  db.stats_dump_period_sec = 0;
  db.stats_persist_period_sec = 0;
  // Memtables are charged to the cache, which has room for both: the sum is the bound.
  db.write_buffer_manager = std::make_shared<rocksdb::WriteBufferManager>(WriteBufferBytes(options), cache);
  db.env = env;
  return db;
}

// Families that hold the ledger itself stay uncompressed: damage then hits what it hits and nothing around
// it, and an export of a damaged store shows the damaged bytes. They hold hashes, which do not compress
// anyway.
bool Compressed(Family family) {
  switch (family) {
    case Family::kVerdicts:
    case Family::kAttestations:
    case Family::kSequences:
    case Family::kStatus:
      return true;
    default:
      return false;
  }
}

rocksdb::ColumnFamilyOptions MakeFamilyOptions(const Options& options, Family family,
                                               const std::shared_ptr<rocksdb::Cache>& cache) {
  rocksdb::BlockBasedTableOptions table;
  table.block_cache = cache;
  table.cache_index_and_filter_blocks = true;
  table.pin_l0_filter_and_index_blocks_in_cache = true;
  table.partition_filters = true;
  table.optimize_filters_for_memory = true;
  PinFormat(table);

  rocksdb::ColumnFamilyOptions cf;
  cf.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  cf.compression = Compressed(family) ? rocksdb::kLZ4Compression : rocksdb::kNoCompression;
  cf.bottommost_compression = Compressed(family) ? rocksdb::kZSTD : rocksdb::kNoCompression;
  cf.level_compaction_dynamic_level_bytes = true;
  // Until somebody has seen that there is room (Store::CheckSpace): opening would begin one at once.
  cf.disable_auto_compactions = true;
  // RocksDB would hold up all writes until one family is compacted, also those of the log: then a leader could not
  // lead. Under a long load the indexes are compacted when it ends.
  cf.level0_slowdown_writes_trigger = cf.level0_stop_writes_trigger = std::numeric_limits<int>::max();
  cf.soft_pending_compaction_bytes_limit = cf.hard_pending_compaction_bytes_limit = 0;
  cf.write_buffer_size = std::max<size_t>(WriteBufferBytes(options) / 2, size_t{1} << 20);
  cf.max_write_buffer_number = 3;
  cf.arena_block_size = size_t{64} << 10;
  // Each flush of tags spans all keys, so each compaction rewrites the whole next level. The sweep of TagTree doubles or triples the
  // bytes that are flushed, and this keeps it from multiplying the compactions too.
  if (family == Family::kTags) cf.level0_file_num_compaction_trigger *= 3;
  return cf;
}

bool IsLockFailure(const rocksdb::Status& status) {
  const std::string text = status.ToString();
  return status.IsIOError() &&
         (text.find("lock file") != std::string::npos || text.find("lock hold by") != std::string::npos);
}

}  // namespace

std::shared_ptr<rocksdb::Cache> MakeCache(size_t bytes) {
  return rocksdb::NewLRUCache(bytes, kCacheShardBits);
}

absl::StatusOr<std::unique_ptr<Database>> RocksDatabase::Open(const Options& options, const std::string& dir,
                                                              Content content, WalEnd wal_end,
                                                              Access access) {
  const bool read_only = access != Access::kCreate && access != Access::kWrite;
  if (access != Access::kCreate && !files::FileExists(dir + "/CURRENT")) {
    return absl::DataLossError(fmt::format("there is no database in {}", dir));
  }
  auto database = std::unique_ptr<RocksDatabase>(
      new RocksDatabase(dir, read_only, /*verify_checksums=*/access != Access::kReadUnverified));
  database->log_ = MakeWarningLog(options.warn);
  const auto cache = database->cache_ =
      options.cache ? options.cache : MakeCache(options.block_cache_bytes + options.write_buffer_bytes);
  if (options.env == nullptr) database->env_ = MakeEnv();
  rocksdb::Env* const env = options.env == nullptr ? database->env_.get() : options.env;
  // RocksDB would log a warning before it made the folder itself. If that fails, Open says why.
  if (access == Access::kCreate) env->CreateDirIfMissing(dir).PermitUncheckedError();
  rocksdb::DBOptions db_options = MakeDbOptions(options, wal_end, access, cache, env);
  database->outer_env_ = WithoutOptionsFiles(db_options);
  db_options.info_log = database->log_->logger();

  std::vector<rocksdb::ColumnFamilyDescriptor> families;
  std::vector<size_t> numbers;
  for (size_t i = 0; i < kFamilyNames.size(); ++i) {
    const auto family = static_cast<Family>(i);
    if (!Has(content, family)) continue;
    families.emplace_back(kFamilyNames[i], MakeFamilyOptions(options, family, cache));
    numbers.push_back(i);
  }
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
#if ROCKSDB_MAJOR >= 11
  std::unique_ptr<rocksdb::DB> db;
#else
  rocksdb::DB* db = nullptr;
#endif
  const rocksdb::Status status = read_only
                                     ? rocksdb::DB::OpenForReadOnly(db_options, dir, families, &handles, &db)
                                     : rocksdb::DB::Open(db_options, dir, families, &handles, &db);
  if (!status.ok()) {
    if (IsLockFailure(status)) {
      return absl::FailedPreconditionError(
          fmt::format("{} is in use by another process: stop it first, or use another folder", dir));
    }
    return database->Convert(status, "opening the database");
  }
  database->db_ = std::unique_ptr<rocksdb::DB>(std::move(db));
  for (size_t i = 0; i < handles.size(); ++i) database->handles_[numbers[i]] = handles[i];
  return database;
}

RocksDatabase::~RocksDatabase() {
  if (db_ == nullptr) return;
  for (rocksdb::ColumnFamilyHandle* handle : Handles()) db_->DestroyColumnFamilyHandle(handle);
}

std::vector<rocksdb::ColumnFamilyHandle*> RocksDatabase::Handles() const {
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
  std::copy_if(handles_.begin(), handles_.end(), std::back_inserter(handles),
               [](const rocksdb::ColumnFamilyHandle* handle) { return handle != nullptr; });
  return handles;
}

absl::Status RocksDatabase::Get(Family family, ByteView key, Bytes* value,
                                const rocksdb::Snapshot* snapshot) const {
  rocksdb::ReadOptions read;
  read.snapshot = snapshot;
  read.verify_checksums = verify_checksums_;
  const rocksdb::Status status = db_->Get(read, handle(family), ToSlice(key), value);
  if (status.ok()) return absl::OkStatus();
  if (status.IsNotFound()) return absl::NotFoundError("");
  return Convert(status, fmt::format("reading {}", kFamilyNames[static_cast<size_t>(family)]));
}

// An iterator would read a block of each level. MultiGet asks the file for all blocks at once (memory_only.cc).
absl::Status RocksDatabase::GetJoined(Family family, const std::vector<Bytes>& keys, Bytes* values) const {
  if (keys.size() == 1) return Get(family, keys.front(), values, nullptr);
  rocksdb::ReadOptions read;
  read.verify_checksums = verify_checksums_;
  const std::vector<rocksdb::Slice> slices(keys.begin(), keys.end());
  std::vector<rocksdb::PinnableSlice> rows(keys.size());
  std::vector<rocksdb::Status> statuses(keys.size());
  db_->MultiGet(read, handle(family), keys.size(), slices.data(), rows.data(), statuses.data(),
                /*sorted_input=*/true);
  // A row behind a block that could not be read may be called missing.
  for (const rocksdb::Status& status : statuses) {
    if (status.ok() || status.IsNotFound()) continue;
    return Convert(status, fmt::format("reading {}", kFamilyNames[static_cast<size_t>(family)]));
  }
  values->clear();
  for (size_t i = 0; i < keys.size(); ++i) {
    if (!statuses[i].ok()) return absl::NotFoundError("");
    values->append(rows[i].data(), rows[i].size());
  }
  return absl::OkStatus();
}

std::unique_ptr<rocksdb::Iterator> RocksDatabase::MakeIterator(Family family,
                                                               const rocksdb::Snapshot* snapshot,
                                                               Reading reading) const {
  rocksdb::ReadOptions read;
  read.snapshot = snapshot;
  read.verify_checksums = verify_checksums_;
  // A scan over everything would push out of the cache what proofs need.
  read.fill_cache = reading == Reading::kCached;
  if (reading == Reading::kLargeScan) read.readahead_size = size_t{1} << 20;
  return std::unique_ptr<rocksdb::Iterator>(db_->NewIterator(read, handle(family)));
}

rocksdb::Status RocksDatabase::Commit(rocksdb::WriteBatch* batch, bool sync) {
  rocksdb::WriteOptions write;
  write.sync = sync;
  return db_->Write(write, batch);
}

absl::Status RocksDatabase::FlushAndClose() {
  if (db_ == nullptr) return absl::OkStatus();
  absl::Status status = read_only() ? absl::OkStatus() : failure();
  if (!read_only() && status.ok()) {
    rocksdb::FlushOptions flush;
    flush.wait = true;
    status = Convert(db_->Flush(flush, Handles()), "flushing");
  }
  if (!read_only()) rocksdb::CancelAllBackgroundWork(db_.get(), /*wait=*/true);
  for (rocksdb::ColumnFamilyHandle* handle : Handles()) db_->DestroyColumnFamilyHandle(handle);
  handles_ = {};
  const absl::Status closed = Convert(db_->Close(), "closing");
  db_.reset();
  return status.ok() ? closed : status;
}

absl::Status RocksDatabase::PauseCompaction(bool pause) {
  if (db_ == nullptr || read_only()) return absl::OkStatus();
  for (rocksdb::ColumnFamilyHandle* handle : Handles()) {
    const rocksdb::Status status =
        db_->SetOptions(handle, {{"disable_auto_compactions", pause ? "true" : "false"}});
    if (!status.ok()) return Convert(status, "pausing compactions");
  }
  return absl::OkStatus();
}

uint64_t RocksDatabase::MemoryBytes() const {
  return cache_->GetUsage();
}

}  // namespace symbolon::storage
