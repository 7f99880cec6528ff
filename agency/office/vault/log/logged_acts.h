#pragma once
// Looks up one kind of action on a record, such as its revocations, in the audit log. A log without an index is read
// once and then cached.

#include "office/vault/vault.h"

namespace symbolon::office {

// Use a new object for each request or imported table. The class is not thread-safe.
class LoggedActs {
 public:
  LoggedActs(Vault& vault, Act act, std::string LogLine::*field = &LogLine::ground)
      : vault_(vault), act_(act), field_(field) {}

  // Each entry stands for one log line. It holds the line's record ids, and the value of the constructor's `field`.
  using Lines = std::vector<std::pair<IdRanges, std::string>>;
  // Returns the log lines that record `act` for any version of this record, the newest first. Lines whose `field` is
  // empty are skipped.
  absl::StatusOr<Lines> About(RecordId id);

 private:
  Vault& vault_;
  const Act act_;
  std::string LogLine::*const field_;
  std::optional<Lines> read_;
};

// Tells whether `ground` is fraud, while the record's last revocation had another ground.
absl::StatusOr<bool> IsFraudNew(Vault& vault, RecordId id, std::string_view ground);
// Tells whether a record that a clerk has already revoked can be revoked again on this ground. Only a newly found fraud
// in a birth allows that, because it concerns the holder's documents.
absl::StatusOr<bool> AddsFraudToBirth(Vault& vault, RecordId id, std::string_view ground);

}  // namespace symbolon::office
