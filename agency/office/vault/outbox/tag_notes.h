#pragma once
// Tracks which batches of a vault have all their look-up tags, and which a server has begun to tag. A look-up tag is
// a keyed pseudonym on the ledger by which partners find a record.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>

#include "ledger/proofs/trust.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

struct BatchToTag : AttestedBatch {
  uint64_t entry_index = 0;
  Bytes signed_batch;
};

// Selects the batches that Take considers. A batch is "limited" if the tags of any of its records are withheld from the
// ledger (TagLimit), and "ordinary" otherwise.
// - kOrdinaryNotBegun selects the ordinary batches that no server has begun to tag.
// - kOrdinary and kLimited select the batches of that kind that are not fully tagged.
// - kDue selects all batches with withheld tags that are now to be published.
enum class TagPass : uint8_t { kOrdinaryNotBegun = 0, kOrdinary = 1, kLimited = 2, kDue = 3 };

// Returns a fingerprint of all look-up keys of the agency, or 0 if it has none.
uint64_t MarkOfKeys(const VaultWithRecords& vault, const std::vector<ledger::LookupKey>& keys);

// The class is not thread-safe.
class TagNotes {
 public:
  // `keys` is the fingerprint from MarkOfKeys. Progress that was stored under another fingerprint is ignored.
  TagNotes(VaultWithRecords& vault, uint64_t keys);

  // Advances the stored position below which all batches are tagged. Take and CountAll then read only later batches.
  absl::Status RaiseWatermark();

  // Returns the newest unfinished batch that begins in [from, below). It counts as begun from now on.
  absl::StatusOr<std::optional<BatchToTag>> Take(RecordId from, RecordId below, TagPass pass);
  // These read and store that the batch whose first record is `first` is fully tagged.
  absl::StatusOr<bool> IsDone(RecordId first);
  absl::Status NoteDone(RecordId first);

  // Counts the records of the batch that are not erased.
  absl::StatusOr<uint64_t> CountKept(const AttestedBatch& batch);
  // Counts the records of all batches on this network.
  absl::StatusOr<uint64_t> CountAll();

 private:
  enum State : uint8_t { kBegun = 1, kDone = 2 };
  absl::StatusOr<std::optional<BatchToTag>> Newest(RecordId from, RecordId below, TagPass pass);
  // Runs a query with two parameters, and returns its integer result, or 0 if there is no row.
  absl::StatusOr<uint64_t> Ask(SqlText sql, RecordId id, uint64_t other);

  Database& database_;
  // The fingerprint of the look-up keys, and how often the vault has moved to a successor network.
  const uint64_t keys_, moves_;
  // All batches below `watermark_` are tagged. They contain `records_below_` records.
  RecordId watermark_{};
  uint64_t records_below_ = 0;
};

}  // namespace symbolon::office
