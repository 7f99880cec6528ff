#pragma once
// The ledger stores no reasons, so a vault that is restored from a backup would forget later findings of fraud. These
// functions keep such findings outside the vault, as keyed hashes in the file that also lists erasures (ErasuresFile).

#include <set>
#include <string>
#include <vector>

#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Notes that these records are revoked or suspended for fraud. With Act::kReinstate, it notes that their suspension for
// fraud is over, if they had one.
absl::Status NoteFraud(VaultWithSearch& vault, Act act, const std::vector<RecordId>& ids);
// Tells whether the record, once these causes of its suspension are removed, can no longer be suspended for fraud. Two
// kinds of cause can mean fraud: a clerk's finding, and a suspension by an imported table.
absl::StatusOr<bool> LiftsLastPossibleFraud(VaultWithSearch& vault, const CauseChange& lifted);
// Copies a record's findings of fraud from the erasures file back into a restored vault. `lines` is that file's content.
absl::Status RepeatFraud(VaultWithSearch& vault, const std::set<std::string>& lines,
                         const DueChange& version);

}  // namespace symbolon::office
