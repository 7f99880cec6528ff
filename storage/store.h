#pragma once
// The data folder of one node: opening it, with every check that must pass before the node may speak.
//
//   <dir>/STORE   text: format, network, node number. Written once, last thing of creation.
//   <dir>/MARK    what this node has promised (storage/log/durable_mark.h)
//   <dir>/PLACE   where the folder is (storage/place.h)
//   <dir>/log/    RocksDB: the log. Precious.
//   <dir>/ledger/ RocksDB: what follows from the log. It may be deleted while the node does not run.
//
// RaftLog (storage/log/raft_log.h) and LedgerStore (storage/ledger/ledger_store.h) work on an open Store and must not
// outlive it.

#include <absl/base/thread_annotations.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "base/bytes.h"
#include "storage/disk/disk.h"
#include "storage/startup_report.h"

namespace symbolon::ledger {
struct StateSnapshot;
}

namespace rocksdb {
class Cache;
class Env;
}  // namespace rocksdb

namespace symbolon::storage {

class DurableMark;
struct Promises;

// How much is re-read and re-hashed before the store is handed out.
enum class Verification : uint8_t {
  kNone,   // for tools that are about to check, or export, by themselves
  kTiles,  // the ledger root from the stored tiles, the newest header: milliseconds
  kFull,   // besides: every header against its leaf hash, every body against its header's roots, every index
  kAuto,   // kFull while that takes only a moment. Else kTiles, and the rest is left to BackgroundCheck
};

struct Options {
  std::string dir;
  // Creates an empty store when there is none. Otherwise that is NotFound: an existing node whose folder is
  // empty has lost its promises and must come back under a new identity.
  bool create_if_missing = false;
  Verification verify = Verification::kTiles;

  // Together the bound of memory. Half of the cache is for RocksDB's blocks, and half for the upper hashes of
  // batches (BatchCache). Memtables are in the write buffers.
  size_t block_cache_bytes = size_t{64} << 20;
  size_t write_buffer_bytes = size_t{32} << 20;
  size_t tile_cache_bytes = size_t{8} << 20;  // expanded tiles of the ledger tree

  // Free space that proposals may not use up: it is for what keeps the cluster going, and for what RocksDB
  // does in the background (LV-15).
  uint64_t reserve_bytes = uint64_t{256} << 20;

  // Whether the ledger can go on from this stored state, of a tree with that root. Called while the store is
  // opened. An error is damage like any other.
  std::function<absl::Status(const ledger::StateSnapshot& state, const Digest& root)> check_state;

  // Gets warnings as they come (also RocksDB's own), one line each, from any thread. Never a record's
  // content.
  std::function<void(const std::string&)> warn;

  // Not owned; must outlive the store.
  Disk* disk = OperatingSystemDisk();
  // Of both databases. Null: Open makes one.
  std::shared_ptr<rocksdb::Cache> cache;
  // For tests that inject faults below RocksDB; null is the operating system. Not owned.
  rocksdb::Env* env = nullptr;
};

// Whose store it is. Both are stamped into the store; another network's or node's store is refused.
struct Identity {
  Digest network{};
  uint64_t node_number = 0;

  bool operator==(const Identity&) const = default;
};

// Thread-safe.
class Store {
 public:
  // One process per folder, one Store per folder in it.
  //
  // Damage does not keep a store from opening, as long as the mark is whole. The log is kept up to the first entry that
  // cannot be read, and derived state is made again; report() says what was found, and whether the node recovers
  // (docs/specification/storage.md).
  //
  // FailedPrecondition: open elsewhere; another network's or node's store; a format this program does not know. DataLoss:
  // what the node has promised is unknown, so it must be replaced. ResourceExhausted: no space for what a damaged database
  // needs.
  static absl::StatusOr<std::unique_ptr<Store>> Open(const Options& options, const Identity& identity);

  // For looking at a store, damaged or not, whosever it is: nothing is checked and nothing changed, block
  // checksums are not verified, and what is read is what lies on disk. Writes fail. Must not run beside a
  // node on the same folder.
  static absl::StatusOr<std::unique_ptr<Store>> OpenReadOnlyForExport(const Options& options);

  // Close(), ignoring its result.
  ~Store();

  // Flushes everything into table files, so that the next start has no write-ahead log to replay. No other
  // call on the store or its readers may run or follow. Idempotent.
  [[nodiscard]] absl::Status Close();

  const Identity& identity() const { return identity_; }
  const Options& options() const { return options_; }

  // What the start found. Empty when all is well.
  const StartupReport& report() const { return report_; }

  // The start has left the full check for later (Verification::kAuto).
  bool defers_check() const { return defers_check_; }
  // Entries up to this one were not held against their hashes since the start. Whoever hands one out must do that.
  uint64_t unchecked_through() const { return unchecked_through_; }
  void OnAllChecked() { unchecked_through_ = 0; }

  // Notes that a read found damage, so that the next start reads everything. The process should end. Errors other than
  // DataLoss are none. Damage that RocksDB finds is noted by itself. Thread-safe.
  void NoteDamage(const absl::Status& status);

  // What was noted first since the store was opened, or OK.
  absl::Status noted_damage() const;

  // Grows with every Open. A peer that sees it fall is talking to a copy of the disk.
  uint64_t incarnation() const { return incarnation_; }
  // Grows with every durable promise. The next incarnation is larger, unless the disk was set back. Thread-safe.
  uint64_t mark_writes() const;

  // How much space there is. `low` from when less than the reserve is free until an eighth more than it is:
  // the node should take no proposals then, and hand over leadership; term, vote and mark can be written on.
  // To be called now and then, from one thread: it also lets RocksDB begin compactions only where there is
  // room for them.
  struct Space {
    uint64_t free_bytes = 0;
    bool low = false;
  };
  absl::StatusOr<Space> CheckSpace();
  // Bytes of memory that both databases hold now.
  uint64_t MemoryBytes() const;

  // OK, or the first failed write, after which nothing is written any more by this process.
  absl::Status failure() const;

  // For the other files of this room.
  // ResourceExhausted when proposals of so many bytes would leave less than half of the reserve.
  absl::Status CheckReserve(uint64_t bytes) const;
  bool pauses_compaction() const { return compaction_is_paused_; }
  Database& log() const { return *log_; }
  Database& ledger() const { return *ledger_; }
  DurableMark* mark() const { return mark_.get(); }  // null when opened for export

 private:
  Store(Options options, Identity identity);
  absl::Status OpenLedger();
  absl::Status DropLedger(const std::string& why);
  absl::Status OpenLog(const Promises& promises);
  absl::Status CheckLedgerIsBehindLog();
  bool ChecksEverything() const;
  absl::Status KeepPromises(const Promises& promises);
  void Found(std::string finding);

  Options options_;
  Identity identity_;
  StartupReport report_;
  uint64_t incarnation_ = 0;
  bool defers_check_ = false;
  std::atomic<uint64_t> unchecked_through_{0};
  mutable std::mutex damage_mutex_;
  absl::Status noted_damage_ ABSL_GUARDED_BY(damage_mutex_);
  bool space_is_low_ = false;
  std::atomic<bool> compaction_is_paused_ = true;  // as a database is opened
  std::unique_ptr<DurableMark> mark_;
  std::unique_ptr<Database> log_;
  std::unique_ptr<Database> ledger_;
};

}  // namespace symbolon::storage
