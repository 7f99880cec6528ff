#pragma once
// Re-encrypts and rehashes the rows of a vault with its new key, piece by piece (rekeying.h).

#include <absl/status/statusor.h>

#include <string>

#include "office/vault/maintenance/migration.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Tells how far a re-keying has come.
struct RekeyingPlace {
  // The stages are each table with encrypted or hashed columns, then the settings, then the search index.
  uint64_t stage = 0;
  uint64_t next = 0;      // The next piece of a table begins at this value of its first column.
  std::string setting{};  // The next piece of the settings begins after this name.
  uint64_t rows = 0;      // This many rows of this stage are done.
  uint64_t damaged = 0;   // This many values did not decrypt with the former key, and were left as they were.
};

// Rewrites the piece at `place` within the caller's transaction, and advances `place`. Returns false if none was left.
// The vault's own triggers must be absent, because rows are deleted and inserted again.
absl::StatusOr<bool> RekeyPiece(Vault& vault, RekeyingPlace& place, const OnMoving& on_progress);

}  // namespace symbolon::office
