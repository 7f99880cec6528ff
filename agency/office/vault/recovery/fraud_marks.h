#pragma once
// The ledger stores no reasons, so a vault that is restored from a backup would forget later findings of fraud. These
// functions keep such findings outside the vault, as keyed hashes in the file that also lists erasures (ErasuresFile).

#include <set>
#include <string>
#include <vector>

#include "office/vault/records/record_writer.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Notes that these records are revoked or suspended for fraud. With Act::kReinstate, it notes that their suspension for
// fraud is over, if they had one.
absl::Status NoteFraud(Vault& vault, Act act, const std::vector<RecordId>& ids);
// Tells whether lifting these causes removes the last one that can stand for fraud: a clerk's finding, or a table's row.
absl::StatusOr<bool> LiftsLastPossibleFraud(Vault& vault, const CauseChange& lifted);
// Gives one version of a restored vault the findings that it lacks. `lines` is the content of the file.
absl::Status RepeatFraud(Vault& vault, const std::set<std::string>& lines, const DueChange& version);

}  // namespace symbolon::office
