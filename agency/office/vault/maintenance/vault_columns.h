#pragma once
// Classifies every column of a vault by how it depends on the vault's key. Re-keying refuses a vault with any other column.

#include <absl/status/status.h>

#include <optional>
#include <string>
#include <vector>

#include "office/vault/database/database.h"
#include "office/vault/vault_key.h"

namespace symbolon::office {

struct VaultColumn {
  enum Kind : uint8_t {
    kPlainNumber,
    kPlainBytes,
    kNumberHash,
    kWordHash,
    kIdsOrHash,  // Small values are plain, and others are a NumberHash.
    kSealed,
    kSealedRecord,
  };
  const char* name;
  Kind kind = kPlainNumber;
  std::optional<VaultKey::Sealed> what{};  // Only kSealed has it.
  int bound_to = 0;                        // The encryption authenticates the number in this earlier column.
};

// A table with encrypted or hashed columns. Its first column is an indexed number.
struct KeyedTable {
  const char* name;
  std::vector<VaultColumn> columns;
};

// Lists those tables. The table `merged` comes first, because its keys decrypt rows of the others.
const std::vector<KeyedTable>& KeyedTables();

// Returns this vault's tables that re-keying empties: indexes and log-ins. Fails with FailedPrecondition if any
// column of the vault is not classified.
absl::StatusOr<std::vector<std::string>> DisposableTables(Database& database);

// The names of these settings end in a NumberHash. Encrypted settings need no list: their ciphertext identifies them.
inline constexpr const char* kHashedSettings[] = {"revoked ", "format 0 ", "last retention ", "subject "};

}  // namespace symbolon::office
