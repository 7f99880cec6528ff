#include "office/vault/records/retention.h"

#include <absl/time/time.h>
#include <fmt/format.h>

#include "base/status_macros.h"
#include "ledger/entries/batch.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/vault_format.h"
#include "tables/proposal/proposal.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kRetentionDayMs = 86'400'000;
constexpr uint64_t kExpiryPauseMs = kRetentionWarningDays * kRetentionDayMs;
constexpr char kExpiryPause[] = "expiry paused until";
// A date is computed before its batch is signed, which an outage can delay. So equal periods do not end at equal times.
constexpr uint64_t kSamePeriodMs = 30 * kRetentionDayMs;

std::string PeriodSetting(const identity::RecordType& type) {
  return fmt::format("retention {}", type.name);
}

std::string LastPeriodSetting(const identity::RecordType& type, uint64_t person = 0) {
  return fmt::format("last retention {} {}", type.name, person);
}

absl::StatusOr<std::vector<KeptRecord>> ReadKept(Database& database, SqlText sql, const auto&... parameters) {
  ASSIGN_OR_RETURN(Statement get, database.UseWith(sql, parameters...));
  for (std::vector<KeptRecord> all;; all.push_back({RecordId(get.Integer(0)), get.Integer(1)})) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
  }
}

}  // namespace

Retention::Retention(VaultWithRecords& vault) : vault_(vault), database_(vault.storage().database()) {}

absl::StatusOr<uint64_t> Retention::Period(const identity::RecordType& type) {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> years, Settings(database_).Number(PeriodSetting(type)));
  return years.value_or(0);
}

absl::Status Retention::SetPeriod(const identity::RecordType& type, uint64_t years) {
  RETURN_IF_ERROR(CheckIsStateWide(vault_.log().actor()));
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  RETURN_IF_ERROR(Settings(database_).Set(PeriodSetting(type), years));
  RETURN_IF_ERROR(vault_.log().Add({Act::kSetRetention, {}, fmt::format("{}: {} years", type.name, years)}));
  return transaction.Commit();
}

std::string Retention::OwnSetting(const identity::RecordType& type) const {
  const Actor& actor = vault_.log().actor();
  if (HasWholeVault(actor)) return LastPeriodSetting(type);
  return LastPeriodSetting(type,
                           vault_.key().NumberHash(fmt::format("retention@{}:{}", actor.office, actor.name)));
}

absl::StatusOr<uint64_t> Retention::DefaultYears(const identity::RecordType& type) {
  for (const std::string& name : {PeriodSetting(type), OwnSetting(type), LastPeriodSetting(type)}) {
    ASSIGN_OR_RETURN(const std::optional<uint64_t> years, Settings(database_).Number(name));
    if (years) return *years;
  }
  return 0;
}

absl::Status Retention::RememberYears(const identity::RecordType& type, uint64_t years) {
  ASSIGN_OR_RETURN(const uint64_t period, Period(type));
  ASSIGN_OR_RETURN(const uint64_t before, DefaultYears(type));
  if (period > 0 || before == years) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  RETURN_IF_ERROR(Settings(database_).Set(OwnSetting(type), years));
  if (HasWholeVault(vault_.log().actor()))
    RETURN_IF_ERROR(vault_.log().Add(
        {Act::kSetRetention, {}, fmt::format("{}: {} years for single records", type.name, years)}));
  return transaction.Commit();
}

absl::StatusOr<uint64_t> Retention::LeastYears(const identity::RecordType& type) {
  ASSIGN_OR_RETURN(const uint64_t period, Period(type));
  return period > 0 ? period : UsualYears(type) / 4;
}

absl::Status Retention::PauseExpiry(uint64_t from_ms) {
  ASSIGN_OR_RETURN(const uint64_t until_ms, PausedUntil());
  return Settings(database_).Set(kExpiryPause, std::max(until_ms, from_ms + kExpiryPauseMs));
}

absl::Status Retention::TakePauseOf(VaultWithRecords& merged) {
  ASSIGN_OR_RETURN(const uint64_t until_ms, Retention(merged).PausedUntil());
  return until_ms == 0 ? absl::OkStatus() : PauseExpiry(until_ms - kExpiryPauseMs);
}

absl::StatusOr<uint64_t> Retention::PausedUntil() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> until_ms, Settings(database_).Number(kExpiryPause));
  return until_ms.value_or(0);
}

absl::StatusOr<std::vector<KeptRecord>> Retention::Expired(uint64_t time_ms, std::optional<OfficeId> office,
                                                           uint64_t most) {
  // Each half is limited by itself, so that it follows its index and ends early. With NOT EXISTS, a server sorts all.
  static const SqlText sql = SqlText::Intern(fmt::format(
      "SELECT * FROM (SELECT id, keep_until AS until FROM batches JOIN records AS due ON id >= first AND "
      "id < first + count WHERE keep_until <= ?1 AND receipt IS NOT NULL AND sealed IS NOT NULL AND "
      "(SELECT 1 FROM retention WHERE retention.id = due.id) IS NULL {0}) AS by_batch "
      "UNION ALL SELECT * FROM (SELECT id, until FROM retention AS due WHERE until <= ?1 AND NOT EXISTS "
      "(SELECT 1 FROM batches WHERE receipt IS NULL AND id >= first AND id < first + count) {0}) AS own "
      "ORDER BY until LIMIT ?4",
      "AND (SELECT 1 FROM records WHERE replaces = due.id LIMIT 1) IS NULL AND "
      "coalesce((SELECT office FROM owners WHERE owners.id = due.id), 0) BETWEEN ?2 AND ?3 ORDER BY 2 LIMIT "
      "?4"));
  return ReadKept(database_, sql, time_ms, office.value_or(kWholeAgency),
                  office.value_or(OfficeId(INT64_MAX)), most);
}

absl::StatusOr<std::vector<KeptRecord>> Retention::Expiring(uint64_t now_ms, uint64_t most) {
  const Actor& actor = vault_.log().actor();
  const auto office = HasWholeVault(actor) ? std::nullopt : std::optional(actor.office);
  // Restricted records are hidden from a visitor, so they must not use up the limit.
  ASSIGN_OR_RETURN(const auto all, Expired(now_ms + kRetentionWarningDays * kRetentionDayMs, office,
                                           actor.is_visiting ? INT64_MAX : most));
  ASSIGN_OR_RETURN(const uint64_t paused_ms, PausedUntil());
  std::vector<KeptRecord> visible;
  for (size_t i = 0; i < all.size() && visible.size() < most; ++i) {
    ASSIGN_OR_RETURN(const Access access,
                     actor.is_visiting ? vault_.records().AccessTo(all[i].id) : Access::kChange);
    if (access == Access::kChange) visible.push_back({all[i].id, std::max(all[i].until_ms, paused_ms)});
  }
  return visible;
}

absl::StatusOr<std::vector<KeptRecord>> Retention::ShorterThan(const identity::RecordType& type,
                                                               uint64_t years, size_t most, RecordId after,
                                                               Standing up_to) {
  const uint64_t least_ms = years * kMsPerYear - kSamePeriodMs;
  ASSIGN_OR_RETURN(
      const std::vector<RecordId> batches,
      database_.Integers<RecordId>(
          "SELECT first FROM batches WHERE first + count - 1 > ?1 AND (keep_until < time + ?2 OR EXISTS "
          "(SELECT 1 FROM retention WHERE id >= first AND id < first + count)) ORDER BY first",
          after, least_ms));
  std::vector<KeptRecord> found;
  for (const RecordId first : batches) {
    ASSIGN_OR_RETURN(const Bytes encoded, vault_.records().SignedBatchAt(first));
    ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(encoded));
    if (batch.header.record_type != type.type) continue;
    ASSIGN_OR_RETURN(
        const auto candidates,
        ReadKept(
            database_,
            "SELECT id, coalesce(until, keep_until) FROM batches JOIN records AS kept ON id >= first AND "
            "id < first + count LEFT JOIN retention USING (id) WHERE first = ? AND id + 0 > ? AND sealed IS "
            "NOT NULL AND "
            "coalesce(until, keep_until) < time + ? AND NOT EXISTS (SELECT 1 FROM records WHERE replaces = "
            "kept.id) "
            "AND standing + 0 <= ? ORDER BY id",
            first, after, least_ms, static_cast<uint64_t>(up_to)));
    // The header of a batch does not tell eVisas from other travel documents.
    if (!candidates.empty() && type.type == identity::FindRecordType("visa")->type) {
      ASSIGN_OR_RETURN(const HeldRecord held, vault_.records().Record(candidates[0].id));
      if (held.record.type != &type) continue;
    }
    for (const KeptRecord& one : candidates) {
      ASSIGN_OR_RETURN(const Access access, vault_.records().AccessTo(one.id));
      ASSIGN_OR_RETURN(const bool is_short, access == Access::kChange ? IsShorterThan(one.id, years) : false);
      if (is_short) found.push_back(one);
      if (found.size() == most) return found;
    }
  }
  return found;
}

absl::StatusOr<bool> Retention::IsShorterThan(RecordId id, uint64_t years) {
  ASSIGN_OR_RETURN(const uint64_t until_ms, vault_.records().KeepUntil(id));
  ASSIGN_OR_RETURN(const uint64_t extended_ms, Extended(id, until_ms, years * kMsPerYear));
  return extended_ms > until_ms;
}

absl::StatusOr<uint64_t> Retention::Extended(RecordId id, uint64_t until_ms, uint64_t period_ms) {
  ASSIGN_OR_RETURN(const RecordIdentity record, vault_.records().IdentityOf(id));
  ASSIGN_OR_RETURN(const Version first, vault_.records().Get(RecordId(record.value())));
  return first.time_ms + period_ms > until_ms + kSamePeriodMs ? first.time_ms + period_ms : until_ms;
}

absl::Status Retention::SetDate(RecordId id, uint64_t until_ms) {
  // The newest version may be pending. If the ledger refuses it, the one before it counts again.
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(id));
  for (const RecordId version : versions)
    RETURN_IF_ERROR(
        database_.Run("INSERT INTO retention SELECT id, ?2 FROM records WHERE id = ?1 AND sealed IS NOT "
                      "NULL ON CONFLICT (id) DO UPDATE SET until = excluded.until",
                      version, until_ms));
  return RefuseOlderPrograms(database_);
}

absl::Status Retention::PassDate(RecordId duplicate, RecordId survivor) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(const uint64_t until_ms, vault_.records().KeepUntil(duplicate));
  ASSIGN_OR_RETURN(const uint64_t own_ms, vault_.records().KeepUntil(survivor));
  if (until_ms <= own_ms + kSamePeriodMs) return transaction.Commit();
  RETURN_IF_ERROR(SetDate(survivor, until_ms));
  RETURN_IF_ERROR(vault_.log().Add({Act::kSetRetention, IdRanges::Span(survivor, 1), "as its duplicate"}));
  return transaction.Commit();
}

absl::StatusOr<uint64_t> Retention::InheritedDate(const VaultBatch& batch, std::optional<RecordId> replaced) {
  ASSIGN_OR_RETURN(const uint64_t until_ms,
                   replaced ? vault_.records().KeepUntil(*replaced) : batch.keep_until_ms);
  if (until_ms == batch.keep_until_ms) return until_ms;
  ASSIGN_OR_RETURN(const Version old, vault_.records().Get(*replaced));
  // An expired record returns with a new period, or it would expire again at once.
  if (old.erased) return batch.keep_until_ms;
  return Extended(*replaced, until_ms, batch.keep_until_ms - std::min(batch.keep_until_ms, batch.time_ms));
}

absl::Status Retention::AddDates(VaultBatch& batch) {
  if (batch.keep_until_ms == kKeptForEver && !batch.records.empty()) {
    ASSIGN_OR_RETURN(const uint64_t years, Period(*batch.records[0].record.type));
    if (years > 0) batch.keep_until_ms = batch.time_ms + years * kMsPerYear;
  }
  if (batch.keep_until_ms == kKeptForEver) return absl::OkStatus();
  Rows dates{2};
  bool outlasts_batch = false;
  for (size_t i = 0; i < batch.records.size(); ++i) {
    ASSIGN_OR_RETURN(uint64_t until_ms, InheritedDate(batch, batch.records[i].replaces));
    until_ms = std::max(until_ms, EndOfDocumentMs(batch.records[i].record));
    if (until_ms == batch.keep_until_ms) continue;
    dates.Add(batch.first + i).Add(until_ms);
    outlasts_batch |= until_ms > batch.keep_until_ms + kRetentionDayMs;
  }
  if (outlasts_batch) RETURN_IF_ERROR(RefuseOlderPrograms(database_));
  return database_.Insert("retention", dates);
}

absl::StatusOr<std::vector<RecordId>> Retention::SpareDocuments(const std::vector<KeptRecord>& over,
                                                                uint64_t now_ms) {
  std::vector<RecordId> others;
  for (const KeptRecord& one : over) {
    const absl::StatusOr<HeldRecord> held = vault_.records().Record(one.id);
    if (!absl::IsNotFound(held.status())) RETURN_IF_ERROR(held.status());
    if (const uint64_t end_ms = held.ok() ? EndOfDocumentMs(held->record) : 0; end_ms > now_ms) {
      RETURN_IF_ERROR(SetDate(one.id, end_ms));
    } else {
      others.push_back(one.id);
    }
  }
  return others;
}

uint64_t EndOfDocumentMs(const identity::Record& record) {
  absl::CivilDay last;
  if (!(record.type->name.ends_with("_document") || IsEvisa(*record.type)) ||
      !absl::ParseCivilTime(std::string(record.Get("expiry_date")), &last))
    return 0;
  // Two days later, the last day is over in every time zone.
  return std::max<int64_t>(0, absl::ToUnixMillis(absl::FromCivil(last + 2, absl::UTCTimeZone())));
}

}  // namespace symbolon::office
