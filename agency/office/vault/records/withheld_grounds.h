#pragma once
// Only a record's own office and those above it may read why the record was suspended or revoked, and what a correction
// has changed. The stores apply these functions to what they return, before anybody makes a sentence of it.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "office/model/audit.h"
#include "office/model/objection.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// These two set Evidence::withholds_grounds for each record that is outside the actor's jurisdiction. The grounds remain,
// because cases and approvals are recognised by them.
absl::Status WithholdGrounds(VaultWithRecords& vault, Evidence& evidence);
absl::Status WithholdGrounds(VaultWithRecords& vault, Objections& objections);
// Decodes stored objections, and returns their text as the actor may read it.
absl::StatusOr<std::string> VisibleObjections(VaultWithRecords& vault, const std::string& stored);
// Removes from a line what the actor may not read, given the actor's access to the line's record.
absl::Status WithholdGrounds(VaultWithRecords& vault, Access access, LogLine& line);
// Returns the names of the causes for which the version is suspended. An actor outside its jurisdiction gets "withheld"
// in place of all causes but "death", which every certificate of the record shows.
absl::StatusOr<std::vector<std::string>> VisibleCauses(VaultWithRecords& vault, RecordId id);

}  // namespace symbolon::office
