// Stores the agency's retention periods, and the dates until which single records are kept (VersionReader::KeepUntil).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "office/model/retention.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// A version has a row only if its date differs from that of its batch. A record has the date of its newest version.
inline constexpr char kRetentionSchema[] = R"(
CREATE TABLE IF NOT EXISTS retention (id INTEGER PRIMARY KEY, until INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS retention_ends ON retention (until);
CREATE TRIGGER IF NOT EXISTS unkept AFTER UPDATE OF sealed ON records WHEN new.sealed IS NULL
  BEGIN DELETE FROM retention WHERE id = new.id; END;
)";

// The class is not thread-safe. A period of 0 years means that there is none.
class Retention {
 public:
  explicit Retention(Vault& vault);

  // The agency's period holds for new records that come without one. Setting it is logged, and changes no stored date.
  absl::StatusOr<uint64_t> Period(const identity::RecordType& type);
  absl::Status SetPeriod(const identity::RecordType& type, uint64_t years);
  // Returns the agency's period, or else the last one that the actor or the vault's administrator has given.
  absl::StatusOr<uint64_t> DefaultYears(const identity::RecordType& type);
  absl::Status RememberYears(const identity::RecordType& type, uint64_t years);
  // Returns the period below which a date is probably a mistake: the agency's, or else a quarter of the usual one.
  absl::StatusOr<uint64_t> LeastYears(const identity::RecordType& type);

  // Nothing expires for kRetentionWarningDays after a restore, which may have lost extensions, or after the upgrade from
  // a release that gave no warnings. A pause is never shortened.
  absl::Status PauseExpiry(uint64_t from_ms);
  absl::Status TakePauseOf(Vault& merged);
  absl::StatusOr<uint64_t> PausedUntil();

  // Lists the records whose retention is over at this time, the earliest first. `office` selects their owner.
  absl::StatusOr<std::vector<KeptRecord>> Expired(uint64_t time_ms, std::optional<OfficeId> office = {},
                                                  uint64_t most = INT64_MAX);
  // Lists the office's records that have at most kRetentionWarningDays left. An actor with the whole vault
  // gets all offices'.
  absl::StatusOr<std::vector<KeptRecord>> Expiring(uint64_t now_ms, uint64_t most);
  // Lists records after an id that the actor may change, and that are kept for less than `years`.
  absl::StatusOr<std::vector<KeptRecord>> ShorterThan(const identity::RecordType& type, uint64_t years,
                                                      size_t most, RecordId after = kNoRecord,
                                                      Standing up_to = Standing::kEnded);
  absl::StatusOr<bool> IsShorterThan(RecordId id, uint64_t years);

  // Returns `until_ms`, or the end of this period for the record if that is later.
  absl::StatusOr<uint64_t> Extended(RecordId id, uint64_t until_ms, uint64_t period_ms);
  // Gives a record a later date. This needs a transaction.
  absl::Status SetDate(RecordId id, uint64_t until_ms);
  // Keeps a survivor for at least as long as its duplicate, and logs an extension.
  absl::Status PassDate(RecordId duplicate, RecordId survivor);
  // Gives a new batch without a date the agency's period. Its versions keep the dates of those that they replace, unless
  // the batch has a longer period. This needs a transaction.
  absl::Status AddDates(VaultBatch& batch);

  // Gives the documents that are still in use a later date, and returns the other records. It needs a transaction.
  absl::StatusOr<std::vector<RecordId>> SpareDocuments(const std::vector<KeptRecord>& over, uint64_t now_ms);

 private:
  absl::StatusOr<uint64_t> InheritedDate(const VaultBatch& batch, std::optional<RecordId> replaced);
  std::string OwnSetting(const identity::RecordType& type) const;

  Vault& vault_;
  Database& database_;
};

// Returns when a passport or an identity card expires, and 0 for other records. Until then the vault keeps it, or else
// neither a death nor a new look-up key could reach it.
uint64_t EndOfDocumentMs(const identity::Record& record);

}  // namespace symbolon::office
