// Stores the agency's retention periods, and the dates until which single records are kept (VersionReader::KeepUntil).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "office/model/retention.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// The class is not thread-safe. A period of 0 years means that there is none.
class Retention {
 public:
  explicit Retention(VaultWithRecords& vault);

  // These read and set the agency's retention period in years, which applies to new records that specify no period.
  // Setting it is logged, and changes no stored date.
  absl::StatusOr<uint64_t> Period(const identity::RecordType& type);
  absl::Status SetPeriod(const identity::RecordType& type, uint64_t years);
  // Returns the agency's period if it is set. Otherwise returns the period that RememberYears last stored for the
  // current user, or else for the vault's administrator.
  absl::StatusOr<uint64_t> DefaultYears(const identity::RecordType& type);
  absl::Status RememberYears(const identity::RecordType& type, uint64_t years);
  // Returns the number of years below which a period is probably a mistake. That is the agency's period if set, and
  // otherwise a quarter of the typical period for the record type.
  absl::StatusOr<uint64_t> LeastYears(const identity::RecordType& type);

  // Keeps all records from expiring for kRetentionWarningDays from `from_ms`. This is used after a restore, which may
  // have lost extensions, and after an upgrade from a release that gave no expiry warnings. A pause is never
  // shortened.
  absl::Status PauseExpiry(uint64_t from_ms);
  // Adopts the pause of a vault that is being merged.
  absl::Status TakePauseOf(VaultWithRecords& merged);
  absl::StatusOr<uint64_t> PausedUntil();

  // Lists the records whose retention is over at this time, the earliest first. `office` selects their owner.
  absl::StatusOr<std::vector<KeptRecord>> Expired(uint64_t time_ms, std::optional<OfficeId> office = {},
                                                  uint64_t most = INT64_MAX);
  // Lists the office's records that have at most kRetentionWarningDays left. An actor with access to the whole vault
  // gets the records of all offices.
  absl::StatusOr<std::vector<KeptRecord>> Expiring(uint64_t now_ms, uint64_t most);
  // Lists up to `most` records that the current user may change, and whose retention period is less than `years`. It
  // starts after the id `after`, and skips records whose Standing (which runs from valid to revoked) is above `up_to`.
  absl::StatusOr<std::vector<KeptRecord>> ShorterThan(const identity::RecordType& type, uint64_t years,
                                                      size_t most, RecordId after = kNoRecord,
                                                      Standing up_to = Standing::kEnded);
  absl::StatusOr<bool> IsShorterThan(RecordId id, uint64_t years);

  // Returns `until_ms`, or the time `period_ms` after the record's first publication if that is later.
  absl::StatusOr<uint64_t> Extended(RecordId id, uint64_t until_ms, uint64_t period_ms);
  // Gives a record a later date. This needs a transaction.
  absl::Status SetDate(RecordId id, uint64_t until_ms);
  // Makes the vault retain `survivor` for at least as long as its revoked `duplicate`. An extension is logged.
  absl::Status PassDate(RecordId duplicate, RecordId survivor);
  // Sets the retention dates of a new batch, using the agency's period if the batch has no date. A version that
  // replaces an earlier version inherits its date, unless the batch has a longer period. This needs a transaction.
  absl::Status AddDates(VaultBatch& batch);

  // `over` lists records whose retention period has ended. Extends the period of the passports and identity cards that
  // are still in use, and returns the other records. It needs a transaction.
  absl::StatusOr<std::vector<RecordId>> SpareDocuments(const std::vector<KeptRecord>& over, uint64_t now_ms);

 private:
  absl::StatusOr<uint64_t> InheritedDate(const VaultBatch& batch, std::optional<RecordId> replaced);
  // Returns the name of the setting in which RememberYears stores the current user's period.
  std::string OwnSetting(const identity::RecordType& type) const;

  VaultWithRecords& vault_;
  Database& database_;
};

// Returns when a passport or an identity card expires, and 0 for other records. Until then the vault must keep the
// record, to suspend it if the holder dies and to make it findable under a new look-up key.
uint64_t EndOfDocumentMs(const identity::Record& record);

}  // namespace symbolon::office
