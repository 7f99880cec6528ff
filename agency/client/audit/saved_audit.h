#pragma once
// How far an audit is, in a file: an interrupted audit goes on from there.

#include <absl/status/statusor.h>

#include <optional>
#include <string>

#include "base/bytes.h"
#include "client/json.h"

namespace symbolon {

struct SavedAudit {
  Bytes head;          // the signed head at which the audit ends
  Bytes since;         // the earlier one, if any
  Json chronicle;      // Chronicle::Save; null: there is none
  Bytes auditor;       // ledger::Auditor::Save
  Bytes trusted = {};  // the head of the trust bundle that the replay was to pass, if any
};

// Replaces the file as a whole.
absl::Status SaveAudit(const std::string& file, const SavedAudit& audit);
// nullopt when there is no such file. DataLoss when it is damaged.
absl::StatusOr<std::optional<SavedAudit>> LoadSavedAudit(const std::string& file);
// Returns the rows that a file keeps in place of a chronicle, or none if it is missing. If it is damaged, the error says that
// `report` can replace it.
absl::StatusOr<Json> LoadSavedRows(const std::string& file, const std::string& report);

}  // namespace symbolon
