#pragma once
// Stores what the rows of a source's tables have said where they have changed nothing, and so have left no other trace.

#include <absl/container/flat_hash_map.h>
#include <absl/container/inlined_vector.h>

#include <optional>
#include <string>

#include "office/model/listing.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// By a hash of their number, this has the short hashes of each row whose suspension or revocation has taken effect
// (office/publish/row_marks.h).
using RowMarks = absl::flat_hash_map<uint64_t, absl::InlinedVector<uint32_t, 2>>;

// The class is cheap to make, and not thread-safe. All data belong to the acting office.
class RowMemory {
 public:
  RowMemory(VaultWithRecords& vault, const identity::RecordType& type) : vault_(vault), type_(type) {}

  // A source has a listing for each set of attributes that it reads.
  // `has_run_unlisted` says that it has run under a release that kept none.
  absl::StatusOr<Listings> ListingsOf(const Source& source, bool has_run_unlisted);
  absl::Status AddToListing(const Source& source, const Listing& more);

  // The marks of `Source()` are the numbers that only lists of statuses have sent.
  absl::StatusOr<RowMarks> MarksOf(const Source& source);
  // Replaces the marks of each number in `changes`.
  absl::Status ChangeMarks(const Source& source, const RowMarks& changes);

  // Copies all that `source` has for the office `from`. Its record ids are higher by `offset` in this vault.
  absl::Status TakeOver(VaultWithRecords& source, OfficeId from, OfficeId to, uint64_t offset);

 private:
  absl::StatusOr<Listing> ReadListing(const std::string& setting);
  absl::Status ExtendListing(const std::string& setting, const Listing& more);
  std::string SettingOfMarks(const Source& source) const;
  std::string SettingOfListing(const Source& source) const;

  VaultWithRecords& vault_;
  const identity::RecordType& type_;
};

}  // namespace symbolon::office
