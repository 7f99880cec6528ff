#include "office/vault/records/causes.h"

#include <fmt/format.h>

#include <cstdlib>
#include <cstring>
#include <map>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {
namespace {

// A reference may say something about a person. So the table has one row for each kind, and this sealed setting the whole list.
std::string SourcesSetting(RecordIdentity record) {
  return fmt::format("sources of {}", record);
}

// The ground of a table's cause is an entry of its own, which release 0.5.0 takes for a lifted cause. No name has this
// character.
constexpr char kAfterGround = '\n';

void WriteGrounds(const Causes& causes, Writer& out) {
  for (const Cause& cause : causes) {
    if (cause.kind == Cause::kTable && cause.ground != Cause::kUnknown)
      out.U8(1)
          .U8(cause.kind)
          .Vec16(std::string(Cause::kNames[cause.ground]) + kAfterGround + cause.Reference());
  }
}

// The vault stores Cause::Reference.
void DecodeReference(Cause& cause) {
  cause.is_provisional = cause.source.ends_with(Cause::kProvisional);
  if (cause.is_provisional) cause.source.resize(cause.source.size() - std::strlen(Cause::kProvisional));
  const size_t end = cause.source.find(Cause::kForDuplicate);
  if (end == std::string::npos) return;
  Cause decoded = cause;
  decoded.source.resize(end);
  decoded.duplicate =
      std::strtoull(cause.source.c_str() + end + std::strlen(Cause::kForDuplicate), nullptr, 10);
  if (decoded.Reference() == cause.source) cause = std::move(decoded);
}

absl::Status AddCauseSources(VaultWithRecords& vault, RecordIdentity record, Suspension& suspension) {
  ASSIGN_OR_RETURN(const Bytes plain,
                   vault.storage().SealedSetting(SourcesSetting(record), VaultKey::Sealed::kCauseSources));
  const Causes kinds = suspension.causes;
  std::set<Cause::Kind> seen;
  std::map<std::string, Cause::Kind> grounds;
  Reader in(plain, "sources of causes");
  while (in.ok() && in.remaining() > 0) {
    const bool is_lifted = in.U8("lifted") != 0;
    Cause cause{static_cast<Cause::Kind>(in.U8("kind")), 0, std::string(in.Vec16("source"))};
    if (const size_t end = cause.source.find(kAfterGround); end != std::string::npos) {
      grounds[cause.source.substr(end + 1)] = Cause::OfGround(cause.source.substr(0, end)).kind;
      continue;
    }
    if (cause.kind == Cause::kTable && grounds.contains(cause.source))
      cause.ground = grounds.at(cause.source);
    if (cause.kind == Cause::kTable) DecodeReference(cause);
    if (is_lifted) suspension.lifted.insert(cause);
    if (is_lifted || !kinds.contains({cause.kind})) continue;
    if (seen.insert(cause.kind).second) suspension.causes.erase({cause.kind});
    suspension.causes.insert(cause);
  }
  return in.ExpectEnd();
}

}  // namespace

// Older releases and the recovery from the ledger store only a status. So a valid attestation has no causes, whatever rows
// are left, and a suspended one has at least an unknown cause.
absl::StatusOr<Suspension> SuspensionOf(VaultWithRecords& vault, RecordId id) {
  Suspension suspension;
  ASSIGN_OR_RETURN(const Version last, LastAttestedVersion(vault, id));
  ASSIGN_OR_RETURN(const bool is_suspended, vault.records().IsSuspended(last.attestation));
  if (last.attestation && !is_suspended) return suspension;
  ASSIGN_OR_RETURN(const RecordIdentity record, vault.records().IdentityOf(id));
  ASSIGN_OR_RETURN(Statement get, vault.storage().database().UseWith(
                                      "SELECT kind, notice, is_lifted FROM causes WHERE record = ?", record));
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) break;
    const auto kind =
        get.Integer(0) < Cause::kNames.size() ? static_cast<Cause::Kind>(get.Integer(0)) : Cause::kUnknown;
    (get.Integer(2) == 0 ? suspension.causes : suspension.lifted).insert(Cause{kind, get.Integer(1)});
  }
  if (!suspension.causes.empty()) RETURN_IF_ERROR(AddCauseSources(vault, record, suspension));
  if (is_suspended && suspension.causes.empty()) suspension.causes.insert(Cause{Cause::kUnknown});
  return suspension;
}

absl::StatusOr<std::vector<RecordId>> SuspendedBy(VaultWithRecords& vault, const Cause& cause) {
  ASSIGN_OR_RETURN(
      std::vector<RecordId> ids,
      vault.storage().database().Integers<RecordId>(
          "SELECT record FROM causes WHERE kind = ? AND notice = ? AND is_lifted = 0 ORDER BY record",
          uint64_t{cause.kind}, cause.notice));
  for (RecordId& id : ids) {
    ASSIGN_OR_RETURN(id, vault.records().NewestVersionOf(id));
  }
  return ids;
}

absl::StatusOr<Version> LastAttestedVersion(VaultWithRecords& vault, RecordId id) {
  ASSIGN_OR_RETURN(id, vault.records().NewestVersionOf(id));
  ASSIGN_OR_RETURN(const Version newest, vault.records().Get(id));
  return newest.attestation || !newest.replaces ? newest : vault.records().Get(*newest.replaces);
}

absl::Status StoreCauses(VaultWithRecords& vault, RecordIdentity record, const Suspension& suspension) {
  Database& database = vault.storage().database();
  RETURN_IF_ERROR(database.Run("DELETE FROM causes WHERE record = ?", record));
  RETURN_IF_ERROR(EraseCauseSources(database, record));
  if (suspension.causes.empty()) return absl::OkStatus();
  Writer sources;
  WriteGrounds(suspension.causes, sources);
  bool has_sources = false;
  for (const bool is_lifted : {false, true}) {
    for (const Cause& cause : is_lifted ? suspension.lifted : suspension.causes) {
      has_sources |= !cause.source.empty();
      if (cause.notice == 0) sources.U8(is_lifted ? 1 : 0).U8(cause.kind).Vec16(cause.Reference());
      if (is_lifted && !cause.source.empty()) continue;
      RETURN_IF_ERROR(database.Run("INSERT INTO causes VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING", record,
                                   uint64_t{cause.kind}, cause.notice, uint64_t{is_lifted}));
    }
  }
  if (!has_sources) return absl::OkStatus();
  RETURN_IF_ERROR(RefuseProgramsWithoutSources(database));
  return vault.storage().SetSealedSetting(SourcesSetting(record), VaultKey::Sealed::kCauseSources,
                                          sources.bytes());
}

absl::Status EraseCauseSources(Database& database, RecordIdentity record) {
  return Settings(database).Remove(SourcesSetting(record));
}

absl::Status TakeOverCauseSources(VaultWithRecords& vault, VaultWithRecords& source, uint64_t offset) {
  ASSIGN_OR_RETURN(const auto records,
                   source.storage().database().Integers("SELECT DISTINCT record FROM causes"));
  for (const uint64_t record : records) {
    ASSIGN_OR_RETURN(const Bytes plain, source.storage().SealedSetting(SourcesSetting(RecordIdentity(record)),
                                                                       VaultKey::Sealed::kCauseSources));
    RETURN_IF_ERROR(vault.storage().SetSealedSetting(SourcesSetting(RecordIdentity(record + offset)),
                                                     VaultKey::Sealed::kCauseSources, plain));
  }
  return absl::OkStatus();
}

absl::Status QueueStatus(Database& database, AttestationNumber attestation, bool suspended) {
  const std::string name = fmt::format("suspended {}", attestation);
  RETURN_IF_ERROR(suspended ? Settings(database).Set(name, "") : Settings(database).Remove(name));
  return database.Run("INSERT INTO due_suspensions VALUES (?) ON CONFLICT DO NOTHING", attestation);
}

absl::Status DequeueStatus(Database& database, AttestationNumber attestation) {
  return database.Run("DELETE FROM due_suspensions WHERE attestation = ?", attestation);
}

absl::Status DequeueAllStatuses(Database& database) {
  return database.Run("DELETE FROM due_suspensions");
}

absl::Status AddMergedDeathCause(Database& database, RecordIdentity record, uint64_t notice) {
  return database.Run("INSERT INTO causes VALUES (?, ?, ?, 0)", record, uint64_t{Cause::kDeath}, notice);
}

absl::Status RemoveCausesOfBatch(Database& database, RecordId first, uint64_t count) {
  return database.Run("DELETE FROM causes WHERE record >= ? AND record < ?", first, first + count);
}

absl::Status AddRestoreCause(Database& database) {
  ASSIGN_OR_RETURN(
      const auto doubted,
      database.Integers("INSERT INTO causes SELECT DISTINCT record, CAST(? AS BIGINT), 0, 0 FROM causes "
                        "WHERE is_lifted = 0 "
                        "ON CONFLICT (record, kind, notice) DO UPDATE SET is_lifted = 0 RETURNING record",
                        uint64_t{Cause::kRestore}));
  return doubted.empty() ? absl::OkStatus() : RetireFormerCauses(database);
}

absl::Status RetireFormerCauses(Database& database) {
  ASSIGN_OR_RETURN(const bool is_retired, Settings(database).Has(kFormerCausesRetired));
  if (is_retired) return absl::OkStatus();
  RETURN_IF_ERROR(database.Execute("DELETE FROM table_suspensions; DELETE FROM deceased"));
  RETURN_IF_ERROR(Settings(database).Set(kFormerCausesRetired, ""));
  return RefuseOlderPrograms(database);
}

}  // namespace symbolon::office
