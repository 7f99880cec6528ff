// How the causes of suspensions and the register's own statuses are stored.

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "base/status_macros.h"
#include "office/rules/suspension.h"
#include "office/vault/approvals/outdated_requests.h"
#include "office/vault/log/log_line_facts.h"
#include "office/vault/notices/notice_matches.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/notices/notice_upkeep.h"
#include "office/vault/outbox/ledger_outbox.h"
#include "office/vault/outbox/tag_limits.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/sources/lifted_grounds.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/register_notes.h"
#include "office/vault/writing/record_writer.h"

namespace symbolon::office {

namespace {

// These find the versions of a batch that have causes: new records, and the successors of suspended attestations.
constexpr char kNewWithCauses[] =
    "SELECT DISTINCT record FROM causes WHERE record >= ?1 AND record < (SELECT first + count FROM batches "
    "WHERE first = ?1)";
constexpr char kSuccessorsWithCauses[] =
    "SELECT id FROM records WHERE id >= ?1 AND id < (SELECT first + count FROM batches WHERE first = ?1) AND "
    "replaces + 0 > 0 AND (SELECT 1 FROM settings WHERE name = 'suspended ' || (SELECT attestation + "
    "replaces - first "
    "FROM batches WHERE first <= replaces ORDER BY first DESC LIMIT 1)) = 1";

// Older releases treat a single cause rightly if the log alone tells it.
bool IsToldByLog(const Causes& causes, const Why& why, Act act) {
  if (causes.size() != 1) return causes.empty();
  const Cause& cause = *causes.begin();
  if (act == Act::kSuspend && cause != Cause::OfGround(why.ground)) return false;
  return cause.kind == Cause::kUnknown || (cause.kind >= Cause::kNoGround && cause.kind != Cause::kDeath);
}

// A death that was lifted on another ground may well be true, so its notice waits for a clerk again.
absl::Status ReopenDeaths(VaultWithSearch& vault, Database& database, const CauseChange& lifted) {
  for (const Cause& cause : lifted.causes) {
    if (cause.notice == 0) continue;
    if (vault.log().why().ground == kGroundDeath) {
      RETURN_IF_ERROR(NoticeMatches(vault).SetOtherPerson(cause.notice, lifted.id));
      continue;
    }
    ASSIGN_OR_RETURN(const StoredNotice notice, NoticeStore(vault).Get(cause.notice));
    const absl::StatusOr<HeldRecord> held = vault.records().Record(lifted.id);
    if (!notice.Stands() || !held.ok()) continue;
    ASSIGN_OR_RETURN(const RecordIdentity record, vault.records().IdentityOf(lifted.id));
    RETURN_IF_ERROR(NoticeUpkeep(database).RemoveMatch(notice.id, record));
    RETURN_IF_ERROR(NoticeMatches(vault).Add(notice.id, record, /*is_decided=*/false).status());
    RETURN_IF_ERROR(NoticeStore(vault).AddTask(notice.id, held->office.value_or(kWholeAgency)));
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status RecordWriter::ChangeCauses(Act act, const std::vector<CauseChange>& changes) {
  if (changes.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  std::map<std::string, std::vector<RecordId>> lines;  // by their detail
  for (const CauseChange& change : changes) {
    ASSIGN_OR_RETURN(const Version version, records_.Get(change.id));
    if (!version.attestation) continue;
    ASSIGN_OR_RETURN(const Causes causes, UpdateCauses(act, change));
    if (version.standing == Standing::kValid) RETURN_IF_ERROR(ClearUndecided(change.id));
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, records_.AllVersions(change.id));
    for (const RecordId id : versions) {
      RETURN_IF_ERROR(NoticeUpkeep(database_).MarkDue(id));
      if (act == Act::kReinstate && !HasCause(causes, Cause::kOpenCrvs))
        RETURN_IF_ERROR(TagLimits(vault_).Reinstate(id));
      if (!change.causes.empty())
        RETURN_IF_ERROR(EndOutdatedRequests(vault_, id, act == Act::kSuspend ? change.causes : Causes()));
    }
    std::string detail = CausesText(change.causes);
    if (act == Act::kReinstate && !causes.empty())
      detail += (detail.empty() ? "remains: " : "; remains: ") + CausesText(causes);
    if (detail == Cause::kNames[Cause::OfGround(log_.why().ground).kind]) detail.clear();
    lines[detail].push_back(change.id);
  }
  for (const auto& [detail, ids] : lines) RETURN_IF_ERROR(log_.Add({act, IdRanges::Of(ids), detail}));
  return transaction.Commit();
}

absl::Status RecordWriter::SetSuspensionsDone(const std::vector<ledger::StatusChange>& changes) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  for (const ledger::StatusChange& change : changes)
    RETURN_IF_ERROR(DequeueStatus(database_, AttestationNumber(change.attestation_number)));
  return transaction.Commit();
}

absl::Status RecordWriter::SetSuspended(AttestationNumber attestation, bool suspended) {
  ASSIGN_OR_RETURN(const bool was, records_.IsSuspended(attestation));
  if (was == suspended) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(MarkSuspended(attestation, suspended));
  ASSIGN_OR_RETURN(const std::optional<RecordId> id, records_.ByAttestation(attestation));
  AuditEvent event{suspended ? Act::kSuspend : Act::kReinstate};
  if (id) {
    event.records = IdRanges::Span(*id, 1);
    RETURN_IF_ERROR(LedgerOutbox(vault_).MarkListDue(*id));
    ASSIGN_OR_RETURN(const RecordIdentity record, records_.IdentityOf(*id));
    ASSIGN_OR_RETURN(const bool is_restoring, RecoveryNotes(vault_).IsRestoring());
    Suspension found;  // The ledger does not tell how many causes a lost vault knew.
    if (suspended) found.causes = {Cause{Cause::kUnknown}};
    if (suspended && is_restoring) {
      found.causes.insert(Cause{Cause::kRestore});
      RETURN_IF_ERROR(
          RetireFormerCauses(database_));  // Otherwise the log, which lacks this cause, would replace it.
    }
    RETURN_IF_ERROR(StoreCauses(vault_, record, found));
  }
  RETURN_IF_ERROR(log_.Add(event));
  return transaction.Commit();
}

absl::Status RecordWriter::SetStandingInRegister(const identity::RecordType& type, ByteView number,
                                                 InRegister standing, std::optional<OfficeId> office) {
  const HeldRecord row{Bytes(number), identity::Record(type)};
  RETURN_IF_ERROR(vault_.shapes().NoteShapes({&row, 1}));
  ASSIGN_OR_RETURN(const uint64_t hash, RegisterNotes(vault_).RevokedHash(type, number, office));
  const std::string name = fmt::format("revoked {}", hash);
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(RetireFormerCauses(database_));
  RETURN_IF_ERROR(standing == InRegister::kValid
                      ? Settings(database_).Remove(name)
                      : Settings(database_).Set(name, static_cast<uint64_t>(standing)));
  return transaction.Commit();
}

absl::Status RecordWriter::SetStatusInFormat0(const identity::RecordType& type,
                                              const std::vector<Bytes>& numbers, ledger::Status status) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  for (const Bytes& number : numbers)
    RETURN_IF_ERROR(
        Settings(database_).Set(fmt::format("format 0 {}", RegisterNotes(vault_).Format0Hash(type, number)),
                                static_cast<uint64_t>(status)));
  return transaction.Commit();
}

absl::Status RecordWriter::MarkSuspended(AttestationNumber attestation, bool suspended) {
  const std::string name = fmt::format("suspended {}", attestation);
  return suspended ? Settings(database_).Set(name, "") : Settings(database_).Remove(name);
}

absl::StatusOr<Causes> RecordWriter::UpdateCauses(Act act, const CauseChange& change) {
  ASSIGN_OR_RETURN(Suspension suspension, SuspensionOf(vault_, change.id));
  auto& [causes, lifted] = suspension;
  // A provisional suspension belongs to no publication, so no later table takes it back.
  const auto is_change_of_table = [&](const Cause& cause) {
    return cause.kind == Cause::kTable && !cause.is_provisional &&
           suspension.causes.contains(cause) != (act == Act::kSuspend);
  };
  if (std::ranges::any_of(change.causes, is_change_of_table))
    RETURN_IF_ERROR(Publications(vault_).Note(
        act == Act::kSuspend ? RecordEvent::kSuspended : RecordEvent::kReinstated, {change.id}));
  if (change.event) RETURN_IF_ERROR(Publications(vault_).Note(*change.event, {change.id}));
  for (const Cause& cause : change.causes) {
    if (act != Act::kSuspend || !AddsTo(cause, causes)) continue;
    causes.erase(cause);
    causes.insert(cause);
  }
  if (causes != change.causes || !IsToldByLog(causes, log_.why(), act))
    RETURN_IF_ERROR(RetireFormerCauses(database_));
  ASSIGN_OR_RETURN(const RecordIdentity record, records_.IdentityOf(change.id));
  const uint64_t publication = log_.author().publication;
  for (const Cause& cause : change.causes) {
    if (act != Act::kReinstate || !causes.contains(cause)) continue;
    if (publication != 0 && publication != Author::kUndoing && !cause.is_provisional)
      RETURN_IF_ERROR(NoteLiftedGround(database_, publication, record, causes.find(cause)->ground));
    lifted.insert(causes.extract(cause));
  }
  RETURN_IF_ERROR(StoreCauses(vault_, record, suspension));
  if (act == Act::kReinstate) RETURN_IF_ERROR(ReopenDeaths(vault_, database_, change));
  ASSIGN_OR_RETURN(const Version last, LastAttestedVersion(vault_, change.id));
  if (!last.attestation) return causes;
  RETURN_IF_ERROR(QueueStatus(database_, *last.attestation, !causes.empty()));
  RETURN_IF_ERROR(LedgerOutbox(vault_).MarkListDue(last.id));
  return causes;
}

absl::Status RecordWriter::AddInitialCauses(const VaultBatch& batch) {
  for (size_t i = 0; i < batch.records.size(); ++i) {
    const HeldRecord& held = batch.records[i];
    if (held.replaces || held.causes.empty()) continue;
    RETURN_IF_ERROR(RetireFormerCauses(database_));
    RETURN_IF_ERROR(StoreCauses(vault_, RecordIdentity((batch.first + i).value()), {held.causes}));
  }
  for (size_t i = 0; batch.to_suspend && i < batch.records.size(); ++i) {
    ASSIGN_OR_RETURN(const Suspension before, SuspensionOf(vault_, batch.first + i));
    if (before.causes.empty() || batch.to_suspend->kind != Cause::kUnknown)
      RETURN_IF_ERROR(UpdateCauses(Act::kSuspend, {batch.first + i, {*batch.to_suspend}}).status());
  }
  // If an older release finished such a batch, it would leave the successors valid.
  const bool replaces =
      std::ranges::any_of(batch.records, [](const HeldRecord& held) { return held.replaces.has_value(); });
  ASSIGN_OR_RETURN(const bool inherits,
                   replaces ? database_.HasRow(kSuccessorsWithCauses, batch.first) : false);
  return inherits ? RetireFormerCauses(database_) : absl::OkStatus();
}

absl::Status RecordWriter::SuspendNewVersions(RecordId first, AttestationNumber first_attestation) {
  for (const bool is_new : {true, false}) {
    ASSIGN_OR_RETURN(const auto ids,
                     database_.Integers<RecordId>(
                         is_new ? SqlText(kNewWithCauses) : SqlText(kSuccessorsWithCauses), first));
    for (const RecordId id : ids) {
      RETURN_IF_ERROR(QueueStatus(database_, first_attestation + (id - first), true));
      RETURN_IF_ERROR(LedgerOutbox(vault_).MarkListDue(id));
    }
    if (!ids.empty())
      RETURN_IF_ERROR(log_.Add({Act::kSuspend, IdRanges::Of(ids), is_new ? "" : kCarriedOver, {}, is_new}));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
