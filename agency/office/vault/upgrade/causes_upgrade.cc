// Releases before 0.4.0 stored whether an attestation is suspended, and left hints at the cause in several places.

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/log/log_line_facts.h"
#include "office/vault/outbox/ledger_outbox.h"
#include "office/vault/records/causes.h"
#include "office/vault/search/vault_with_search.h"
#include "office/vault/sources/register_notes.h"
#include "office/vault/upgrade/upgrade.h"

namespace symbolon::office {
namespace {

// Has the suspended records, each with the causes that the log names since its last reinstatement.
struct LoggedCauses {
  std::map<RecordId, RecordId> last_versions{};  // by each version
  std::map<RecordId, Causes> causes{};           // by the last version

  void Take(const LogLine& line, uint64_t offset) {
    const bool lifts = line.act == ActName(Act::kReinstate);
    if (!lifts &&
        (line.act != ActName(Act::kSuspend) || IsCarriedOver(line) ||
         (line.actor_kind == KindName(Actor::Kind::kConnector) && line.actor.starts_with("OpenCRVS"))))
      return;
    // Without a ground, a clerk's line looks like a table's.
    const Cause cause = line.ground.empty() ? Cause{Cause::kUnknown} : Cause::OfGround(line.ground);
    const IdRanges ids = RangesIn(line.records);
    for (const auto& [first, last] : ids.ranges()) {
      for (auto at = last_versions.lower_bound(first + offset);
           at != last_versions.end() && at->first <= last + offset; ++at) {
        if (lifts) causes[at->second].clear();
        if (!lifts) causes[at->second].insert(cause);
      }
    }
  }

  absl::Status Replay(OfficeLog& log, uint64_t count, uint64_t offset) {
    constexpr uint64_t kLinesInOneRead = 1000;
    for (uint64_t first = 1; first <= count && !causes.empty(); first += kLinesInOneRead) {
      ASSIGN_OR_RETURN(const auto lines, log.Read(first, std::min(count, first + kLinesInOneRead - 1)));
      for (const LogLine& line : lines) Take(line, offset);
    }
    return absl::OkStatus();
  }
};

absl::StatusOr<LoggedCauses> ReadLoggedCauses(VaultWithSearch& vault, Database& database) {
  LoggedCauses logged;
  ASSIGN_OR_RETURN(const auto suspended, Settings(database).Numbers("suspended"));
  for (const auto& [number, nothing] : suspended) {
    ASSIGN_OR_RETURN(const auto id, vault.records().ByAttestation(AttestationNumber(std::stoull(number))));
    if (!id) continue;
    ASSIGN_OR_RETURN(const Version last, LastAttestedVersion(vault, *id));
    if (last.id != id) continue;
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault.records().AllVersions(*id));
    for (const RecordId version : versions) logged.last_versions[version] = *id;
    logged.causes[*id] = {};
  }
  for (const MergedVault& merged : vault.merged()) {
    OfficeLog log = vault.MergedLog(merged);
    RETURN_IF_ERROR(logged.Replay(log, merged.log_lines, merged.offset));
  }
  // A vault whose log has a damaged head must still open.
  RETURN_IF_ERROR(logged.Replay(vault.log(), vault.log().Head().value_or(LogHead()).lines, 0));
  return logged;
}

// Returns 1 if OpenCRVS alone had suspended the record, 2 if the office had a cause too, and otherwise 0.
absl::StatusOr<uint64_t> FormerRegisterNote(VaultWithSearch& vault, Database& database, RecordId id) {
  const absl::StatusOr<HeldRecord> held = vault.records().Record(id);
  if (absl::IsNotFound(held.status()) || absl::IsDataLoss(held.status())) return 0;
  RETURN_IF_ERROR(held.status());
  ASSIGN_OR_RETURN(const uint64_t hash,
                   RegisterNotes(vault).RevokedHash(*held->record.type, held->number, held->office));
  ASSIGN_OR_RETURN(const auto note, Settings(database).Number(fmt::format("revoked {}", hash)));
  return note.value_or(0);
}

// Where the former tables say that there is a further cause, and the log does not name it, it is unknown.
absl::StatusOr<Causes> WithFormerTables(VaultWithSearch& vault, Database& database, RecordId id,
                                        Causes causes) {
  Causes deaths;
  bool is_beside_death = false;
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault.records().AllVersions(id));
  for (const RecordId version : versions) {
    ASSIGN_OR_RETURN(const bool by_table,
                     database.HasRow("SELECT 1 FROM table_suspensions WHERE id = ?", version));
    if (by_table) causes = {Cause{Cause::kTable}};
    ASSIGN_OR_RETURN(const auto notices,
                     database.Integers("SELECT notice FROM deceased WHERE id = ?", version));
    for (const uint64_t notice : notices) deaths.insert(Cause{Cause::kDeath, notice});
    ASSIGN_OR_RETURN(const bool has_more,
                     database.HasRow("SELECT 1 FROM deceased WHERE id = ? AND is_cause = 0", version));
    is_beside_death |= has_more;
  }
  ASSIGN_OR_RETURN(const uint64_t note, FormerRegisterNote(vault, database, id));
  if (note == 1 || (!deaths.empty() && !is_beside_death)) causes.clear();
  if (!deaths.empty()) causes.erase(Cause{Cause::kDeath});
  if (causes.empty() && (deaths.empty() ? note != 1 : is_beside_death && note == 0))
    causes.insert(Cause{Cause::kUnknown});
  if (note != 0) causes.insert(Cause{Cause::kOpenCrvs});
  causes.merge(deaths);
  return causes;
}

// An interrupted release has left settings with this word for the new versions that it had yet to suspend.
absl::StatusOr<bool> ConvertUnsentSuspensions(VaultWithSearch& vault, Database& database,
                                              std::string_view word) {
  ASSIGN_OR_RETURN(const auto unsent, Settings(database).Numbers(word));
  for (const auto& [name, first] : unsent) {
    ASSIGN_OR_RETURN(const auto count, database.Integer("SELECT count FROM batches WHERE first = ?", first));
    for (uint64_t i = 0; i < (word == "to suspend" ? count.value_or(0) : 1); ++i) {
      ASSIGN_OR_RETURN(const Version last, LastAttestedVersion(vault, RecordId(first + i)));
      RETURN_IF_ERROR(LedgerOutbox(vault).MarkListDue(last.id));
      RETURN_IF_ERROR(last.attestation
                          ? QueueStatus(database, *last.attestation, true)
                          : StoreCauses(vault, RecordIdentity(first + i), {Causes{Cause{Cause::kUnknown}}}));
    }
    RETURN_IF_ERROR(Settings(database).Remove(fmt::format("{} {}", word, name)));
  }
  return !unsent.empty();
}

}  // namespace

absl::Status ConvertFormerCauses(VaultWithSearch& vault) {
  Database& database = vault.storage().database();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database));
  ASSIGN_OR_RETURN(const bool is_retired, Settings(database).Has(kFormerCausesRetired));
  if (is_retired) return absl::OkStatus();
  // The log cannot tell these from a table's suspensions, and an earlier upgrade or release has known better.
  ASSIGN_OR_RETURN(const std::vector<RecordIdentity> of_clerks,
                   database.Integers<RecordIdentity>(
                       "SELECT record FROM causes WHERE kind = ? AND is_lifted = 0 ORDER BY record",
                       uint64_t{Cause::kNoGround}));
  RETURN_IF_ERROR(database.Run("DELETE FROM causes"));
  ASSIGN_OR_RETURN(const bool had_batches, ConvertUnsentSuspensions(vault, database, "to suspend"));
  ASSIGN_OR_RETURN(const bool had_successors, ConvertUnsentSuspensions(vault, database, "stays suspended"));
  ASSIGN_OR_RETURN(const LoggedCauses logged, ReadLoggedCauses(vault, database));
  for (const auto& [id, in_log] : logged.causes) {
    ASSIGN_OR_RETURN(Causes causes, WithFormerTables(vault, database, id, in_log));
    ASSIGN_OR_RETURN(const RecordIdentity record, vault.records().IdentityOf(id));
    if (causes == Causes{Cause{Cause::kUnknown}} && std::ranges::binary_search(of_clerks, record))
      causes = {Cause{Cause::kNoGround}};
    RETURN_IF_ERROR(StoreCauses(vault, record, {causes}));
  }
  if (had_batches || had_successors) RETURN_IF_ERROR(RetireFormerCauses(database));
  return transaction.Commit();
}

}  // namespace symbolon::office
