#pragma once
// Finds what the log says of one kind of act on a record. A log without an index is read only once.

#include "office/vault/vault.h"

namespace symbolon::office {

// One object serves one request or one table. It is not thread-safe.
class LoggedActs {
 public:
  LoggedActs(Vault& vault, Act act, std::string LogLine::*field = &LogLine::ground)
      : vault_(vault), act_(act), field_(field) {}

  // Each entry has the records and the chosen field of one log line. About returns the lines with this act on any version of
  // the record, the newest first. It skips lines whose field is empty.
  using Lines = std::vector<std::pair<IdRanges, std::string>>;
  absl::StatusOr<Lines> About(RecordId id);

 private:
  Vault& vault_;
  const Act act_;
  std::string LogLine::*const field_;
  std::optional<Lines> read_;
};

// Tells whether the present author gives the ground `fraud` for a record whose last revocation had another ground, or none.
absl::StatusOr<bool> IsFraudNew(Vault& vault, RecordId id);

}  // namespace symbolon::office
