#include "office/vault/writing/record_writer_filings.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/sources/register_notes.h"

namespace symbolon::office {

Refiler::Refiler(VaultWithSearch& vault, RecordWriter& writer)
    : vault_(vault), writer_(writer), database_(vault.storage().database()), filings_(vault) {}

absl::Status Refiler::Renumber(const RenumberPlan& plan) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  RETURN_IF_ERROR(CountChange());
  for (const uint64_t key : plan.doubtful_keys)
    RETURN_IF_ERROR(
        database_.Run("INSERT INTO ended_numbers VALUES (?) ON CONFLICT DO NOTHING", DoubtKey(key)));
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
  std::vector<RecordId> ids;
  for (const Filing& filing : plan.filings) {
    if (!plan.is_whole) RETURN_IF_ERROR(vault_.records().CheckMayChange(filing.id));
    RETURN_IF_ERROR(File(filing, plan.to));
    RETURN_IF_ERROR(SetOwner(filing.id, plan.from, plan.to));
    ids.push_back(filing.id);
  }
  RETURN_IF_ERROR(vault_.log().EndRequestsAbout(IdRanges::Of(ids), "record_handed_over"));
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
    RETURN_IF_ERROR(database_.Run(
        "DELETE FROM refused WHERE number IN (SELECT number FROM former_numbers WHERE id = ?)", id));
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
  for (const char* const sql :
       {"UPDATE twins SET one = ?1 WHERE one = ?2 AND other NOT IN (SELECT other FROM twins WHERE one = ?1)",
        "UPDATE twins SET other = ?1 WHERE other = ?2 AND one NOT IN (SELECT one FROM twins WHERE other = "
        "?1)",
        "UPDATE refused SET number = ?1 WHERE number = ?2"})
    RETURN_IF_ERROR(database_.Run(sql, key, former));
  return database_.Run("UPDATE records SET number = ? WHERE id = ?", key, id);
}

absl::Status Refiler::SetOwner(RecordId id, OfficeId from, OfficeId to) {
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(id));
  for (const RecordId version : versions) {
    for (const char* const sql :
         {"INSERT INTO owners VALUES (?1, ?2, 0) ON CONFLICT (id) DO UPDATE SET office = excluded.office",
          "UPDATE cases SET office = ?2 WHERE record = ?1",
          "UPDATE print_tasks SET office = ?2 WHERE id = ?1",
          "UPDATE dispatches SET office = ?2 WHERE record = ?1"})
      RETURN_IF_ERROR(database_.Run(sql, version, to));
  }
  // A death that waits for a decision about this record goes with it. The former office keeps it if it has another match.
  ASSIGN_OR_RETURN(const auto notices,
                   database_.Integers("SELECT notice FROM notice_matches JOIN notice_tasks USING (notice) "
                                      "WHERE record = ? AND office = ?",
                                      std::ranges::min(versions), from));
  for (const uint64_t notice : notices) {
    RETURN_IF_ERROR(
        database_.Run("INSERT INTO notice_tasks VALUES (?, ?) ON CONFLICT DO NOTHING", notice, to));
    RETURN_IF_ERROR(database_.Run(
        "DELETE FROM notice_tasks WHERE notice = ?1 AND office = ?2 AND NOT EXISTS (SELECT 1 FROM "
        "notice_matches "
        "LEFT JOIN owners ON id = record WHERE notice = ?1 AND coalesce(owners.office, 0) = ?2)",
        notice, from));
  }
  return database_.Run(
      "INSERT INTO assigned SELECT twins.id, 1, ?2 FROM records JOIN twins ON one = number OR other = number "
      "WHERE records.id = ?1 ON CONFLICT DO NOTHING",
      id, to);
}

// The agency's own refusals have no row in `assigned`.
absl::Status Refiler::MoveTasks(const HandOverPlan& plan) {
  if (!plan.is_whole) return absl::OkStatus();
  for (const char* const sql :
       {"INSERT INTO assigned SELECT id, 0, ?2 FROM refusals LEFT JOIN assigned ON item = id AND kind = 0 "
        "WHERE coalesce(office, 0) = ?1 ON CONFLICT DO NOTHING",
        "UPDATE cases SET office = ?2 WHERE office = ?1 AND record = 0 AND (number IS NOT NULL OR state <> "
        "0)",
        "UPDATE publications SET office = ?2 WHERE office = ?1",
        "INSERT INTO notice_tasks SELECT notice, ?2 FROM notice_tasks WHERE office = ?1 ON CONFLICT DO "
        "NOTHING"})
    RETURN_IF_ERROR(database_.Run(sql, plan.from, plan.to));
  RETURN_IF_ERROR(database_.Run("DELETE FROM assigned WHERE office = ?", plan.from));
  return database_.Run("DELETE FROM notice_tasks WHERE office = ?", plan.from);
}

}  // namespace symbolon::office
