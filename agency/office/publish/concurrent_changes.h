#pragma once
// Tracks concurrent changes while a table is published. Publishing can take hours, and other programs may change
// records between its batches. The table's rows are older than these changes, and must not overwrite them.

#include <absl/status/status.h>

#include <cstdint>
#include <functional>
#include <map>

#include "office/executor/registrar.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Remembers which versions other programs change while a table is being published. Not thread-safe.
class ConcurrentChanges {
 public:
  // If `watches` is false, nothing is tracked. Pass false for a table that only adds rows, because it cannot overwrite
  // another program's changes.
  ConcurrentChanges(Registrar& registrar, Vault& vault, bool watches)
      : registrar_(registrar), vault_(vault), watches_(watches) {}

  // Releases the signing lock while `work` runs, and records which versions other programs have changed in that time.
  absl::Status LetOthersWork(const std::function<absl::Status()>& work = absl::OkStatus);
  // Tells whether another program has created or changed this version.
  bool HasChanged(RecordId id) const;

 private:
  Registrar& registrar_;
  Vault& vault_;
  const bool watches_;
  std::map<RecordId, RecordId> changed_;  // disjoint ranges of ids, as a map from the first id to the last
};

}  // namespace symbolon::office
