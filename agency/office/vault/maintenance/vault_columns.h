#pragma once
// Classifies every column of a vault by how it depends on the vault's key. Re-keying refuses a vault with an
// unclassified column.

#include <absl/status/status.h>

#include <optional>
#include <string>
#include <vector>

#include "office/vault/base/vault_key.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

struct VaultColumn {
  enum Kind : uint8_t {
    kPlainNumber,
    kPlainBytes,
    kNumberHash,
    kWordHash,
    kIdsOrHash,     // Small values are stored as they are. Larger values are keyed hashes, as in kNumberHash.
    kSealed,        // an encrypted value
    kSealedRecord,  // an encrypted record
  };
  const char* name;
  Kind kind = kPlainNumber;
  // The kind of encrypted content. It is set only for kSealed.
  std::optional<VaultKey::Sealed> what{};
  // The index of an earlier column whose value the encryption authenticates as associated data.
  int bound_to = 0;
};

// A table with encrypted or hashed columns. Its first column is an indexed number.
struct KeyedTable {
  const char* name;
  std::vector<VaultColumn> columns;
};

// Lists the tables with encrypted or hashed columns. The table `merged` comes first, because its keys decrypt rows of
// the others.
const std::vector<KeyedTable>& KeyedTables();

// Returns this vault's tables that re-keying empties: indexes and log-ins. Fails with FailedPrecondition if any
// column of the vault is not classified.
absl::StatusOr<std::vector<std::string>> DisposableTables(Database& database);

// The prefixes of the settings whose names end in a keyed hash (VaultKey::NumberHash). Encrypted settings need no
// such list, because they are recognised by their ciphertext.
inline constexpr const char* kHashedSettings[] = {"revoked ", "format 0 ", "last retention ", "subject ",
                                                  "sealed event "};

}  // namespace symbolon::office
