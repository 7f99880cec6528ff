#pragma once
// Finds lines of a vault's log without decrypting them. The index proves nothing: a caller must check each
// line that it reads.

#include <span>

#include "office/model/audit.h"
#include "office/vault/database/database.h"
#include "office/vault/vault_key.h"

namespace symbolon::office {

class LogIndex {
 public:
  LogIndex(Database& database, const VaultKey& key) : database_(database), key_(key) {}

  // These need a transaction. Append takes a line that is being written, and Extend those that follow CompleteUpTo.
  absl::Status Append(const LogLine& line);
  absl::Status Extend(std::span<const LogLine> lines);
  // Indexes only the records of a merged vault's lines. Here, their numbers are greater by `base`, and their
  // ids by `offset`.
  absl::Status AddMerged(std::span<const LogLine> lines, uint64_t base, uint64_t offset);

  // Returns the line up to which nothing is missing. Older releases index only records and people, and only
  // in a shared vault.
  absl::StatusOr<uint64_t> CompleteUpTo();
  // Returns the lines that may be about this version, also those of merged vaults.
  absl::StatusOr<std::vector<uint64_t>> LinesAbout(RecordId id);

  struct Span {
    uint64_t first = 1, last = 0;
  };
  // Narrows the span to the first and the last line of the query's days, even if a clock was set back.
  absl::Status KeepDays(const LogQuery& query, Span& span);
  // Cuts a piece off the span's end. Returns its lines that have the query's actor, act and office, the newest first. The
  // query must name one of these.
  absl::StatusOr<std::vector<uint64_t>> TakeNewest(const LogQuery& query, Span& span);

 private:
  Database& database_;
  const VaultKey& key_;
};

}  // namespace symbolon::office
