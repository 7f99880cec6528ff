#include "office/vault/writing/record_writer_filings.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/cases.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/notices/notice_upkeep.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/register_notes.h"
#include "office/vault/tasks/pair_store.h"
#include "office/vault/tasks/print_queue.h"
#include "office/vault/tasks/refusal_store.h"

namespace symbolon::office {

Refiler::Refiler(VaultWithSearch& vault, RecordWriter& writer)
    : vault_(vault), writer_(writer), database_(vault.storage().database()), filings_(vault) {}

absl::Status Refiler::Renumber(const RenumberPlan& plan) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  RETURN_IF_ERROR(CountChange());
  for (const uint64_t key : plan.doubtful_keys) RETURN_IF_ERROR(AddEndedNumber(database_, DoubtKey(key)));
  std::vector<RecordId> ids;
  for (const Filing& filing : plan.filings) {
    ASSIGN_OR_RETURN(ids.emplace_back(), vault_.records().NewestVersionOf(filing.id));
    RETURN_IF_ERROR(vault_.records().CheckMayChange(ids.back()));
    RETURN_IF_ERROR(File({ids.back(), filing.number}, std::nullopt));
  }
  return Commit(transaction, {Act::kRenumber, IdRanges::Of(ids)});
}

absl::Status Refiler::HandOver(const HandOverPlan& plan) {
  if (plan.is_whole) RETURN_IF_ERROR(CheckIsStateWide(vault_.log().actor()));
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  RETURN_IF_ERROR(CountChange());
  std::vector<RecordId> ids, with_earlier;  // A request is linked to the version that it was made for.
  for (const Filing& filing : plan.filings) {
    if (!plan.is_whole) RETURN_IF_ERROR(vault_.records().CheckMayChange(filing.id));
    RETURN_IF_ERROR(File(filing, plan.to));
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(filing.id));
    RETURN_IF_ERROR(SetOwner(versions, plan.from, plan.to));
    with_earlier.insert(with_earlier.end(), versions.begin(), versions.end());
    ids.push_back(filing.id);
  }
  RETURN_IF_ERROR(RequestEndings(vault_).EndAbout(IdRanges::Of(with_earlier), "record_handed_over"));
  RETURN_IF_ERROR(MoveTasks(plan));
  if (plan.is_whole) RETURN_IF_ERROR(MappingStore(vault_).HandOver(plan.from, plan.to));
  RETURN_IF_ERROR(
      database_.Run("INSERT INTO predecessors VALUES (?, ?) ON CONFLICT DO NOTHING", plan.to, plan.from));
  RETURN_IF_ERROR(
      database_.Run("INSERT INTO predecessors SELECT ?1, former FROM predecessors WHERE former <> ?1 AND "
                    "office = ?2 ON CONFLICT DO NOTHING",
                    plan.to, plan.from));
  RETURN_IF_ERROR(database_.Run("DELETE FROM closed_offices WHERE id = ?", plan.to));
  if (plan.closes)
    RETURN_IF_ERROR(database_.Run("INSERT INTO closed_offices VALUES (?) ON CONFLICT DO NOTHING", plan.from));
  ASSIGN_OR_RETURN(const OfficeEntry from, Offices(vault_).Get(plan.from));
  ASSIGN_OR_RETURN(const OfficeEntry to, Offices(vault_).Get(plan.to));
  const auto name = [](const OfficeEntry& office) { return office.code.empty() ? "*" : office.code; };
  return Commit(transaction,
                {Act::kHandOver, IdRanges::Of(ids),
                 fmt::format("from {}{} to {}", name(from), plan.closes ? " (closed)" : "", name(to))});
}

absl::Status Refiler::Forget(const std::vector<RecordId>& versions) {
  if (!filings_.is_used()) return absl::OkStatus();
  for (const RecordId id : versions) {
    RETURN_IF_ERROR(database_.Run("DELETE FROM filings WHERE record = ?", id));
    RETURN_IF_ERROR(RefusalStore(database_, vault_.key()).RemoveFormerNumbersOf(id));
  }
  return absl::OkStatus();
}

absl::Status Refiler::TakeOver(VaultWithSearch& source, const MergedVault& merged) {
  Filings theirs(source);
  RETURN_IF_ERROR(theirs.Reload());
  if (!theirs.is_used()) return absl::OkStatus();
  RETURN_IF_ERROR(CountChange());
  RETURN_IF_ERROR(filings_.Reload());
  ASSIGN_OR_RETURN(const auto records,
                   source.storage().database().Integers<RecordId>("SELECT DISTINCT record FROM filings"));
  for (const RecordId record : records) {
    ASSIGN_OR_RETURN(const RecordId id, source.records().NewestVersionOf(record));
    ASSIGN_OR_RETURN(const HeldRecord held, source.records().Record(id));
    ASSIGN_OR_RETURN(std::vector<Bytes> numbers, theirs.NumbersOf(id));
    ASSIGN_OR_RETURN(numbers.emplace_back(), theirs.FiledNumber(id, held.number));
    for (const Bytes& number : numbers) RETURN_IF_ERROR(File({id + merged.offset, number}, std::nullopt));
  }
  return absl::OkStatus();
}

// Only runs can give a version several keys.
absl::Status Refiler::CountChange() {
  RETURN_IF_ERROR(vault_.search().BeginRuns([](uint64_t) {}).status());
  RETURN_IF_ERROR(RefuseOlderPrograms(database_));
  ASSIGN_OR_RETURN(const std::optional<uint64_t> changes, Settings(database_).Number(kRefilings));
  return Settings(database_).Set(kRefilings, changes.value_or(0) + 1);
}

absl::Status Refiler::Commit(Transaction& transaction, const AuditEvent& event) {
  if (!vault_.is_on_server()) RETURN_IF_ERROR(vault_.record_index().Add(new_keys_));
  RETURN_IF_ERROR(vault_.log().Add(event));
  RETURN_IF_ERROR(transaction.Commit());
  return filings_.Reload();
}

absl::Status Refiler::File(const Filing& filing, std::optional<OfficeId> office) {
  const absl::StatusOr<HeldRecord> held = vault_.records().Record(filing.id);
  if (!held.ok()) return absl::IsNotFound(held.status()) ? absl::OkStatus() : held.status();
  const identity::RecordType& type = *held->record.type;
  if (!office) office = held->office;
  ASSIGN_OR_RETURN(const Bytes before, filings_.FiledNumber(filing.id, held->number));
  if (filing.number != before) {
    if (before == held->number) RETURN_IF_ERROR(AddNumber(filing.id, before));
    RETURN_IF_ERROR(AddNumber(filing.id, filing.number));
    RETURN_IF_ERROR(vault_.shapes().NoteShape(type.type, ShapeOf(filing.number)));
  }
  ASSIGN_OR_RETURN(const InRegister noted,
                   RegisterNotes(vault_).StandingInRegister(type, before, held->office));
  if (noted != InRegister::kValid) {
    RETURN_IF_ERROR(writer_.SetStandingInRegister(type, before, InRegister::kValid, held->office));
    // A cause needs no note, and is lifted whichever of the record's numbers the register uses.
    ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault_, filing.id));
    if (!HasCause(suspension.causes, Cause::kOpenCrvs))
      RETURN_IF_ERROR(writer_.SetStandingInRegister(type, filing.number, noted, office));
  }
  return SetKey(filing.id, vault_.hashes().NumberKey(type, filing.number, office));
}

absl::Status Refiler::AddNumber(RecordId id, ByteView number) {
  ASSIGN_OR_RETURN(const RecordIdentity record, vault_.records().IdentityOf(id));
  return database_.Run(
      "INSERT INTO filings VALUES (?1, (SELECT count(*) FROM filings WHERE record = ?1), ?2, ?3)", record,
      vault_.key().WordHash(WithoutSpelling(number)),
      vault_.key().Seal(VaultKey::Sealed::kFiledNumber, record.value(), number));
}

absl::Status Refiler::SetKey(RecordId id, uint64_t key) {
  ASSIGN_OR_RETURN(const auto former, database_.Integer("SELECT number FROM records WHERE id = ?", id));
  if (former == key) return absl::OkStatus();
  ASSIGN_OR_RETURN(
      const auto known,
      database_.Integers("DELETE FROM former_numbers WHERE id = ? AND number = ? RETURNING id", id, key));
  if (known.empty()) new_keys_.emplace_back(IndexedRecord{id, {}}).keys.number = key;
  RETURN_IF_ERROR(database_.Run("INSERT INTO former_numbers VALUES (?, ?)", id, former));
  RETURN_IF_ERROR(PairStore(database_).Renumber(former.value(), key));
  RETURN_IF_ERROR(RefusalStore(database_, vault_.key()).Renumber(former.value(), key));
  return database_.Run("UPDATE records SET number = ? WHERE id = ?", key, id);
}

absl::Status Refiler::SetOwner(const std::vector<RecordId>& versions, OfficeId from, OfficeId to) {
  for (const RecordId version : versions) {
    RETURN_IF_ERROR(database_.Run(
        "INSERT INTO owners VALUES (?1, ?2, 0) ON CONFLICT (id) DO UPDATE SET office = excluded.office",
        version, to));
    RETURN_IF_ERROR(Cases(vault_).HandOverCasesOf(version, to));
    RETURN_IF_ERROR(PrintQueue(database_).SetOffice(version, to));
    RETURN_IF_ERROR(NoticeUpkeep(database_).HandOverDispatches(version, to));
  }
  // A death that waits for a decision about this record goes with it.
  RETURN_IF_ERROR(NoticeUpkeep(database_).HandOverTasksOf(std::ranges::min(versions), from, to));
  return Assignments(database_).SharePairsOf(versions[0], to);
}

absl::Status Refiler::MoveTasks(const HandOverPlan& plan) {
  if (!plan.is_whole) return absl::OkStatus();
  RETURN_IF_ERROR(Assignments(database_).HandOver(plan.from, plan.to));
  RETURN_IF_ERROR(Cases(vault_).HandOverRows(plan.from, plan.to));
  RETURN_IF_ERROR(Publications(vault_).HandOver(plan.from, plan.to));
  return NoticeUpkeep(database_).HandOverAllTasks(plan.from, plan.to);
}

}  // namespace symbolon::office
