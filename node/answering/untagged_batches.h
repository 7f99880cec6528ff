#pragma once
// Tracks which look-ups can miss an existing record of an agency. A look-up finds a record by its tag, a keyed
// pseudonym in the ledger. It misses the record if the record's batch has no tags yet, or was tagged before the agency
// had a key for that kind of look-up.
//
// The state is stored in key-value rows (docs/specification/storage.md). An object keeps only its changed rows in
// memory.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "ledger/entries/decoded_entry.h"
#include "ledger/members/lookup_rules.h"

namespace symbolon::node {

// Not thread-safe.
class UntaggedBatches {
 public:
  // Returns whether all records of a batch are revoked. Such a batch needs no tags: nobody needs to find it, and
  // tagging is impossible if the office has lost its data.
  using IsEnded = std::function<bool(uint64_t first_number, uint32_t count)>;
  using Row = std::pair<Bytes, Bytes>;
  // The first stored row at or after a key.
  using Seek = std::function<std::optional<Row>(const Bytes& key)>;

  // Resumes from the stored rows. The object scans at most `patience` batches when it searches for untagged batches.
  explicit UntaggedBatches(std::string agency, Seek stored = nullptr, size_t patience = SIZE_MAX);

  // Call it with each accepted ledger entry, in order. The entry's body is not needed.
  void Take(const ledger::DecodedEntry& entry);
  // The ledger index up to which the caller has passed entries to Take.
  uint64_t Position() const;
  void SetPosition(uint64_t index);

  // Whether a look-up by this profile (a set of attributes to search by) is known to find every record of this type.
  // Returns true if the agency offers no such look-up.
  bool FindsAll(uint16_t record_type, uint16_t profile, const IsEnded& is_ended);
  // Returns the record types for which FindsAll is false for some profile, in ascending order.
  std::vector<uint16_t> Types(const IsEnded& is_ended);
  // Whether the scan limit was reached, so that a search may be incomplete. A new object resumes the search from the
  // stored rows.
  bool is_exhausted() const { return patience_ == 0; }

  // Returns the changed rows. The caller must store them atomically.
  const std::map<Bytes, Bytes>& changes() const { return changes_; }

 private:
  struct Batch;

  std::optional<Row> RowFrom(const Bytes& key) const;
  Bytes ValueAt(const Bytes& key) const;      // empty if there is no such row
  uint64_t NumberAt(const Bytes& key) const;  // 0 if there is none
  std::optional<Batch> BatchFrom(uint16_t record_type, uint64_t number) const;
  // Writes the batch's row. `is_tagged` says that the batch has just been tagged with the current keys.
  void Put(uint16_t record_type, Batch batch, bool is_tagged);
  // Whether every batch of the keys' record type is either tagged with one of the keys, or fully revoked.
  bool Cover(std::span<const ledger::LookupKey> keys, const IsEnded& is_ended);

  const std::string agency_;
  const Seek stored_;
  size_t patience_;
  std::map<Bytes, Bytes> changes_;
  std::vector<ledger::LookupKey> keys_;  // the current look-up keys, ascending
};

}  // namespace symbolon::node
