#pragma once
// Finds lines of a vault's log without decrypting them. The index is not authenticated: a caller must check each line
// that it reads.

#include <span>

#include "office/model/audit.h"
#include "office/vault/base/vault_key.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

class LogIndex {
 public:
  LogIndex(Database& database, const VaultKey& key) : database_(database), key_(key) {}

  // Both functions need a transaction. Append indexes a line that is being written. Extend indexes existing lines
  // that follow line CompleteUpTo().
  absl::Status Append(const LogLine& line);
  absl::Status Extend(std::span<const LogLine> lines);
  // Indexes the log lines of a vault that was merged into this vault, by record only. `base` is added to their line
  // numbers, and `offset` to their record ids.
  absl::Status AddMerged(std::span<const LogLine> lines, uint64_t base, uint64_t offset);

  // Returns the line up to which the index is complete. Older releases index only records and people, and only in a
  // shared vault.
  absl::StatusOr<uint64_t> CompleteUpTo();
  // Returns the numbers of the lines that may be about this record version, including lines of merged vaults.
  absl::StatusOr<std::vector<uint64_t>> LinesAbout(RecordId id);

  // An inclusive range of line numbers.
  struct Span {
    uint64_t first = 1, last = 0;
  };
  // Narrows the span to the first and the last line of the query's days, even if a clock was set back.
  absl::Status KeepDays(const LogQuery& query, Span& span);
  // Searches the newest part of `span`, and shrinks `span` to the part that is left. Returns the lines that match the
  // query's actor, act and office, the newest first. The query must set at least one of these three fields.
  absl::StatusOr<std::vector<uint64_t>> TakeNewest(const LogQuery& query, Span& span);

 private:
  Database& database_;
  const VaultKey& key_;
};

}  // namespace symbolon::office
