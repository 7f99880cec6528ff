#pragma once
// Finds the record for a short row of a list of statuses (tables/short_row.h), and asks a clerk if there is none.

#include <map>
#include <string>
#include <vector>

#include "office/model/case.h"
#include "office/vault/vault.h"
#include "tables/importer.h"

namespace symbolon::office {

// Adds to a short row what the comparison with its record needs: the zone, which tells passports, cards and visas apart,
// and the date of birth. It takes them only from a record that has the number, and whose holder the row names. A complete
// row stays as it is.
absl::Status CompleteShortRow(Vault& vault, identity::Record& row, ByteView number);

// Gathers the cases `unknown_number` of one table. Such a case remembers the row's suspension, so a record that is
// published with this number later begins suspended.
class UnknownNumbers {
 public:
  // Takes a short row that suspends or revokes. Returns false if a clerk has answered its case.
  absl::StatusOr<bool> Add(Vault& vault, const ImportedRow& row);
  // Takes a valid row, which withdraws its source's case about that number and person.
  absl::Status AddValid(Vault& vault, const ImportedRow& row);
  // Call it if the table is refused.
  void WithdrawNothing() { to_withdraw_.clear(); }
  absl::Status Store(Vault& vault, const std::string& table) const;

 private:
  std::map<uint64_t, Case> to_open_;  // by line
  std::vector<uint64_t> to_withdraw_;
};

}  // namespace symbolon::office
