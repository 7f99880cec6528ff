#pragma once
// Finds what the log says of one kind of act on a record. A log without an index is read only once.

#include "office/vault/vault.h"

namespace symbolon::office {

// One object serves one request or one table. It is not thread-safe.
class LoggedActs {
 public:
  LoggedActs(Vault& vault, Act act, std::string LogLine::*field = &LogLine::ground)
      : vault_(vault), act_(act), field_(field) {}

  // Returns the records and the field of each such line about any version of this record, the newest first. Empty fields are left out.
  using Lines = std::vector<std::pair<IdRanges, std::string>>;
  absl::StatusOr<Lines> About(RecordId id);

 private:
  Vault& vault_;
  const Act act_;
  std::string LogLine::*const field_;
  std::optional<Lines> read_;
};

}  // namespace symbolon::office
