#pragma once
// What is checked before a store is handed out (docs/specification/storage.md, "Start").

#include <absl/status/status.h>

#include "storage/store.h"

namespace symbolon::storage {

// Whether a full check takes only a moment. So it is with a ledger that is made again, whose log is read in any case.
bool IsSmall(const Database& ledger);

// DataLoss of all names the first damage: entry and piece, tile, or chunk of statuses, and what RocksDB says when it is
// RocksDB that found it.

// The stored state, by Options::check_state too. It reads and hashes the whole status register.
absl::Status CheckState(const Database& ledger, const Options& options);
// The rest of the ledger. `full`: everything in it, not only what leads to its root.
absl::Status CheckLedger(const Database& ledger, bool full);
// Entries of the log against their hashes and against the ledger. `full`: all, not only those that are new since it was last
// known what is committed.
absl::Status CheckLog(const Database& log, const Database& ledger, bool full);

}  // namespace symbolon::storage
