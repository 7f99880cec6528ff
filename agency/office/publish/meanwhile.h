#pragma once
// A table can take hours, and others get the batch key between its batches. What they decide must not be undone by rows that
// are older.

#include <absl/status/status.h>

#include <cstdint>
#include <functional>
#include <map>

#include "office/executor/registrar.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Remembers which versions other programs change while a table is being published. Not thread-safe.
class Meanwhile {
 public:
  // If `watches` is false, nothing is tracked. That suits a table that only adds rows, and so can undo nothing.
  Meanwhile(Registrar& registrar, Vault& vault, bool watches)
      : registrar_(registrar), vault_(vault), watches_(watches) {}

  // Releases the batch key while `work` runs, and notes what others have changed in that time.
  absl::Status LetOthersWork(const std::function<absl::Status()>& work = absl::OkStatus);
  // Says whether others have made or changed this version.
  bool HasChanged(RecordId id) const;

 private:
  Registrar& registrar_;
  Vault& vault_;
  const bool watches_;
  std::map<RecordId, RecordId> changed_;  // first and last ids; they do not overlap
};

}  // namespace symbolon::office
