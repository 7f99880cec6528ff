#pragma once
// Imports a state's offices and clerks from CSV or xlsx tables, whose columns may be in any order.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "office/vault/offices/offices.h"
#include "office/vault/vault.h"
#include "tables/proposal/column_reader.h"

namespace symbolon::office {

// Reads the columns code, name and optionally parent. `said` has the user's answers about the table, as
// QUESTION=ANSWER. An InvalidArgument error names the line.
absl::StatusOr<std::vector<OfficeRow>> ReadOfficeTable(const std::string& file,
                                                       const std::vector<std::string>& said,
                                                       TableAccount& account);

struct ImportedStaff {
  size_t added = 0;
  uint64_t left_out = 0;  // rows whose status says that the person has left
  // These people can still log in, although the table says that they have left, or omits them from their office and
  // role.
  std::vector<std::string> leavers{};
  TableAccount account{};                     // the table's unused columns, and warnings
  std::vector<std::string> moved{};           // the clerks who were moved to another office
  std::vector<std::string> removed_before{};  // These people are left out until somebody readmits them.
};

// Reads the columns name, office (a code, or * for all) and optionally role. Each person whom the vault lacks is added
// with a random passphrase, which is written into the new table `out`. An existing clerk who is listed under a
// different office is moved there. Nobody is removed.
absl::StatusOr<ImportedStaff> ImportStaff(Vault& vault, const std::string& file,
                                          const std::vector<std::string>& said, const std::string& out);

// Lets ImportStaff add a removed person again, and lets the OpenID provider log them in.
absl::Status Readmit(Vault& vault, const std::string& name);

}  // namespace symbolon::office
