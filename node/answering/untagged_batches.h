#pragma once
// Knows which look-ups in an agency's records can miss a record that is there: because its batch has no tags yet, or only
// tags that were made while the agency had no key for that look-up.
//
// All that it knows is in rows (docs/specification/storage.md). It holds only those that it has changed.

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
  // Whether all attestations of a batch are revoked. Nobody can tag one whose vault is lost, and nobody needs to find it.
  using IsEnded = std::function<bool(uint64_t first_number, uint32_t count)>;
  using Row = std::pair<Bytes, Bytes>;
  // The first stored row at or after a key.
  using Seek = std::function<std::optional<Row>(const Bytes& key)>;

  // Resumes from the stored rows. It scans at most `patience` batches in search of an untagged one.
  explicit UntaggedBatches(std::string agency, Seek stored = nullptr, size_t patience = SIZE_MAX);

  // Call it with each accepted entry, in order. Its body is not needed.
  void Take(const ledger::DecodedEntry& entry);
  // The index up to which the caller has given it the entries.
  uint64_t Position() const;
  void SetPosition(uint64_t index);

  // Whether a look-up by this profile is known to find every record of this type. True if there is no such look-up.
  bool FindsAll(uint16_t record_type, uint16_t profile, const IsEnded& is_ended);
  // Returns the record types for which FindsAll is false for some profile, in ascending order.
  std::vector<uint16_t> Types(const IsEnded& is_ended);
  // Whether a search may have been cut short. The next object goes on with it.
  bool is_exhausted() const { return patience_ == 0; }

  // Returns the changed rows. The caller must store them atomically.
  const std::map<Bytes, Bytes>& changes() const { return changes_; }

 private:
  struct Batch;

  std::optional<Row> RowFrom(const Bytes& key) const;
  Bytes ValueAt(const Bytes& key) const;      // empty if there is no such row
  uint64_t NumberAt(const Bytes& key) const;  // 0 if there is none
  std::optional<Batch> BatchFrom(uint16_t record_type, uint64_t number) const;
  // `is_tagged`: it has just got the tags of the present keys.
  void Put(uint16_t record_type, Batch batch, bool is_tagged);
  // Whether each batch of their record type has the tags of one of these keys, or needs none.
  bool Cover(std::span<const ledger::LookupKey> keys, const IsEnded& is_ended);

  const std::string agency_;
  const Seek stored_;
  size_t patience_;
  std::map<Bytes, Bytes> changes_;
  std::vector<ledger::LookupKey> keys_;  // the current look-up keys, ascending
};

}  // namespace symbolon::node
