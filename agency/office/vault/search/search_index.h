#pragma once
// Adds the index keys for searches by similar name, date of birth or parent (SearchKeysOf) to the word index of
// record_index.h. Publishing does not add these keys. CatchUp adds them later, and a search scans the few record
// versions that are not indexed yet.

#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// The class is cheap to make, and not thread-safe.
class SearchIndex {
 public:
  explicit SearchIndex(VaultWithSearch& vault) : vault_(vault) {}

  // Returns the first version that is not indexed. That is kFirstRecord until a search first needs these keys.
  absl::StatusOr<RecordId> Position();
  // Indexes versions, committing after each step, until few are left or `goes_on` returns false. Returns whether it
  // has finished.
  absl::StatusOr<bool> CatchUp(absl::FunctionRef<bool(uint64_t done, uint64_t total)> goes_on);
  // Appends the hashes of a record's keys.
  void AddKeys(const identity::Record& record, RecordKeys& keys) const;

 private:
  // Returns the name of the vault setting that stores Position().
  absl::StatusOr<std::string> NameOfPosition();
  absl::Status Extend(RecordId first, RecordId end);

  VaultWithSearch& vault_;
};

}  // namespace symbolon::office
