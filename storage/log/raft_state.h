#pragma once
// Raft's persistent state as it lies in the database, read straight from there, and held against what was
// promised.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "consensus/effects.h"
#include "consensus/types.h"
#include "storage/disk/database.h"
#include "storage/log/durable_mark.h"

namespace symbolon::storage {

uint64_t VoteNumber(const consensus::HardState& state);  // 0: no vote

// 0: the log is empty.
absl::StatusOr<consensus::Index> StoredLastIndex(const Database& database);
// DataLoss when there is no such entry or it cannot be read.
absl::StatusOr<consensus::Term> StoredTermAt(const Database& database, consensus::Index index);
// Where the configuration entries are, ascending.
absl::StatusOr<std::vector<consensus::Index>> StoredConfigurationIndexes(const Database& database);
// Nothing in a store that never had one.
absl::StatusOr<std::optional<consensus::HardState>> StoredHardState(const Database& database);

// The stored ones, raised to what the mark has.
absl::StatusOr<consensus::Locks> StoredLocks(const Database& database, const Promises& promises);

// Entries up to this one are committed: what this node knew when it last wrote to its log, or less. Never more than the
// log holds.
absl::StatusOr<consensus::Index> StoredCommitted(const Database& database);

// If the disk has lost the write that cut the log, the entries that were cut stand there again. They are of a later term
// than the last entry of the mark, because the log ended with that entry when the mark was written. This deletes them, and
// returns which they were; empty when there were none. FailedPrecondition when some of them are committed: then it is the
// mark that has lost its newest writes.
absl::StatusOr<std::string> DropCutBranch(Database* database, const Promises& promises);

// What is stored, held against what was promised (CONSENSUS L12, L14, L18).
struct PromiseCheck {
  // What acknowledged entries the log lacks, or of what other branch it is; empty when it has them.
  std::string lost_log;
  // In what term and vote are behind the mark, or missing beside entries (RB-18); empty when they are not.
  std::string lost_hard_state;
  // The term and vote that bind this node: the stored ones, or those of the mark. Whatever was told to
  // anybody is in the mark, so they are right also when the stored ones are lost.
  consensus::HardState binding;
};
absl::StatusOr<PromiseCheck> ComparePromises(const Database& database, const Promises& promises);

// The value of the headers family: what Raft knows of an entry, and the exact bytes of its header.
struct HeaderValue {
  consensus::Term term;
  consensus::EntryKind kind = consensus::EntryKind::kNormal;
  ByteView header;
};
Bytes EncodeHeaderValue(const HeaderValue& value);
std::optional<HeaderValue> DecodeHeaderValue(ByteView bytes);

Bytes EncodeHardState(const consensus::HardState& state);
std::optional<consensus::HardState> DecodeHardState(ByteView bytes);

}  // namespace symbolon::storage
