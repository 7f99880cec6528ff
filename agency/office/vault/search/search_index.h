#pragma once
// Keeps the keys that only searches need (SearchKeysOf) among the words of record_index.h. Publishing does not add them:
// they are caught up from a stored position, and a search reads the few versions beyond it.

#include "office/vault/vault.h"

namespace symbolon::office {

// The class is cheap to make, and not thread-safe.
class SearchIndex {
 public:
  explicit SearchIndex(Vault& vault) : vault_(vault) {}

  // Returns the first version that lacks its keys. That is kFirstRecord until a search has needed them.
  absl::StatusOr<RecordId> Position();
  // Commits in steps until few versions are left, or `goes_on` says no after a step. Returns whether it has finished.
  absl::StatusOr<bool> CatchUp(absl::FunctionRef<bool(uint64_t done, uint64_t total)> goes_on);
  // Appends the hashes of a record's keys.
  void AddKeys(const identity::Record& record, RecordKeys& keys) const;

 private:
  absl::StatusOr<std::string> NameOfPosition();
  absl::Status Extend(RecordId first, RecordId end);

  Vault& vault_;
};

}  // namespace symbolon::office
