#pragma once
// Compares a table's rows with the vault's records. It is a variant of CompareWithVault that is fast for new rows, and
// for unchanged rows that come roughly in the order in which they were published.

#include <absl/container/flat_hash_map.h>
#include <absl/status/statusor.h>

#include <atomic>
#include <deque>
#include <optional>

#include "office/admission/known.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Encodes a record as the vault would keep it, without a secret. The caller must wipe the result. Thread-safe.
Bytes AsStored(const identity::Record& record, ByteView number);

// Not thread-safe.
class RowComparer {
 public:
  // `kept` has the marks of the changes against which a clerk has kept the published values (kept_values.h).
  RowComparer(Vault& vault, std::set<uint64_t> kept) : vault_(vault), kept_(std::move(kept)) {}

  // Returns the hashes that Compare needs. To save time, it hashes only the register number as long as the table's
  // recent rows were unchanged. Thread-safe.
  RecordKeys KeysOf(const identity::Record& record, ByteView number) const;
  // Compares one row. If `stored` has the row's AsStored encoding, the result for an unchanged row omits the stored
  // record (Comparison::before), and the row may be compared with a slightly older state of the vault.
  absl::StatusOr<Comparison> Compare(identity::Record& record, ByteView number, const RecordKeys& keys,
                                     ByteView stored = {}, std::optional<RowStatus> status = {});
  // Expect announces the next rows, so that a database server is asked about all of them at once.
  struct Expected {
    const identity::Record* record = nullptr;
    ByteView number;
    const RecordKeys* keys = nullptr;
  };
  absl::Status Expect(const std::vector<Expected>& rows);
  // Releases the snapshot of the vault. Call it before the vault is changed, before waiting, and every few hundred
  // rows.
  void Pause();

 private:
  // A cache of the valid versions in a range of ids, which were read together.
  struct Window {
    struct Place {
      RecordId id{};
      size_t at = 0, size = 0;
    };
    RecordId first{};
    absl::flat_hash_map<uint64_t, Place> by_number;
    // The encrypted records, concatenated. A Place gives the offset and size of one record.
    Bytes sealed;
  };

  std::optional<RecordId> FindInWindows(uint64_t number_key, ByteView stored) const;
  absl::Status ReadAround(RecordId id);
  absl::Status BeginReading(const identity::RecordType& type);

  Vault& vault_;
  const std::set<uint64_t> kept_;
  std::optional<RecordSearch::Reading> reading_;
  std::vector<Bytes> shapes_;           // the formats of the register numbers in `reading_`
  std::deque<Window> windows_;          // the newest first
  RecordId missed_ = kAfterAllRecords;  // the window that the last cache miss would have needed
  uint64_t credit_ = 0;  // Limits read-ahead: compared rows earn credit, and reading a window spends it.
  uint64_t in_windows_ = 0, not_in_windows_ = 0;  // cache hits and misses since the last Pause
  std::atomic<bool> expects_unchanged_ = false;
};

}  // namespace symbolon::office
