#pragma once
// Looks up one kind of action on a record, such as its revocations, in the audit log. A log without an index is read
// once and then cached.

#include "office/vault/audit/log_search.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Use a new object for each request or imported table. The class is not thread-safe.
class LoggedActs {
 public:
  LoggedActs(VaultWithSearch& vault, Act act) : vault_(vault), act_(act) {}

  using Lines = std::vector<LoggedAct>;
  // Returns the acts on any version of this record, the newest first.
  absl::StatusOr<Lines> About(RecordId id);
  // Returns only those that have a ground.
  absl::StatusOr<Lines> WithGround(RecordId id);
  // Returns only the acts on this version, including those from before a move to a successor network.
  absl::StatusOr<Lines> AboutVersion(RecordId id);

 private:
  VaultWithSearch& vault_;
  const Act act_;
  std::optional<Lines> read_;
};

// Tells whether `ground` is fraud, while the record's last revocation had another ground.
absl::StatusOr<bool> IsFraudNew(VaultWithSearch& vault, RecordId id, std::string_view ground);
// Tells whether a record that a clerk has already revoked can be revoked again on this ground. Only a newly found fraud
// in a birth allows that, because it concerns the holder's documents.
absl::StatusOr<bool> AddsFraudToBirth(VaultWithSearch& vault, RecordId id, std::string_view ground);

}  // namespace symbolon::office
