#include "office/vault/maintenance/merge.h"

#include <absl/cleanup/cleanup.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "base/secret.h"
#include "base/status_macros.h"
#include "client/documents/status_list.h"
#include "client/files.h"
#include "identity/same_person.h"
#include "office/rules/match.h"
#include "office/vault/audit/log_export.h"
#include "office/vault/base/unlock.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/run_memories.h"
#include "office/vault/database/open_database.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/log/log_index.h"
#include "office/vault/log/office_log.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/offices/offices.h"
#include "office/vault/outbox/tag_limits.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/duplicate_pairs.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/records/retention.h"
#include "office/vault/search/people_index.h"
#include "office/vault/search/postgres_index.h"
#include "office/vault/sources/lifted_grounds.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/sources/row_sources.h"
#include "office/vault/sources/survivors.h"
#include "office/vault/staff/staff.h"
#include "office/vault/writing/record_writer.h"
#include "office/vault/writing/record_writer_filings.h"

namespace symbolon::office {

class Merger {
 public:
  Merger(Vault& target, const WritePermit& permit, const OnMoving& on_progress)
      : target_(target), permit_(permit), into_(target.storage().database()), on_progress_(on_progress) {}

  absl::StatusOr<MergeResult> Run(const VaultToMerge& vault, const BeforeMergeCommit& before_commit) {
    ASSIGN_OR_RETURN(std::unique_ptr<Database> file, OpenDatabase(vault.file, /*create=*/false));
    ASSIGN_OR_RETURN(VaultKey key, UnlockDatabase(*file, vault.opener));
    RETURN_IF_ERROR(target_.Reload());
    if (key.IsSameAs(target_.key()))
      return absl::InvalidArgumentError(vault.file + " is a copy of the vault itself");
    ASSIGN_OR_RETURN(const uint64_t format, file->Format());
    for (const MergedVault& merged : target_.merged()) {
      if (merged.key.IsSameAs(key) && format == kFormatMoved) return Conflicts(merged, {merged.number});
      if (merged.key.IsSameAs(key))
        return absl::AlreadyExistsError(
            "another copy of this vault was merged. This one may have later records: keep it "
            "(docs/operating/national.md#merging-vaults)");
      if (merged.office == vault.office || merged.ledger_office == vault.ledger_office)
        return absl::AlreadyExistsError(
            "another vault of this office, or with this code, was merged already");
    }
    // That brings its tables up to date. One that is frozen was interrupted just before the commit.
    if (format != kFormatMoved)
      RETURN_IF_ERROR(Vault::Open(vault.file, {"", {}, &key}, /*create=*/false).status());
    Database& from = *file;
    Vault source(std::move(file), key.Clone());
    const OfficeLog::As whole_source(source.log(), {SystemUser()});
    source_ = &source;
    const absl::Cleanup forget_source = [this] { source_ = nullptr; };
    ASSIGN_OR_RETURN(Transaction holding, Transaction::Begin(from));
    ASSIGN_OR_RETURN(const std::optional<uint64_t> before, Settings(from).Number("format before moving"));
    if (before) RETURN_IF_ERROR(from.SetFormat(*before));
    RETURN_IF_ERROR(CheckNothingWaits());

    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(into_));
    ASSIGN_OR_RETURN(MergedVault merged, Describe(vault, std::move(key)));
    MergeResult result{merged.number, /*is_new=*/true};
    RETURN_IF_ERROR(TakeAll(merged, result));
    // A frozen file may have been merged before, and its suspensions have got causes that a restore has lost.
    if (before) RETURN_IF_ERROR(DoubtMergedCauses(merged));
    ASSIGN_OR_RETURN(result, Conflicts(merged, std::move(result)));
    RETURN_IF_ERROR(target_.Reload());
    RETURN_IF_ERROR(before_commit(result));
    RETURN_IF_ERROR(MarkMoved(from));
    RETURN_IF_ERROR(holding.Commit());
    RETURN_IF_ERROR(transaction.Commit());
    return result;
  }

 private:
  static constexpr uint64_t kAtOnce = 4096;

  absl::Status CheckNothingWaits() {
    struct Wait {
      SqlText sql;
      const char* why;
    };
    constexpr Wait kWaits[] = {
        {"SELECT 1 FROM batches WHERE receipt IS NULL UNION ALL SELECT 1 FROM records WHERE standing IN (1, "
         "2, 3) UNION ALL SELECT 1 FROM "
         "due_suspensions",
         "the ledger lacks some of its changes (symbolon records waiting --send)"},
        {"SELECT 1 FROM undecided UNION ALL SELECT 1 FROM holds WHERE not_valid > 0 UNION ALL SELECT 1 FROM "
         "settings WHERE name = 'restoring'",
         "a recovery waits for decisions (symbolon records waiting)"},
        {"SELECT 1 FROM refused", "refused rows wait: publish or dismiss them (symbolon records waiting)"},
        {"SELECT 1 FROM requests", "requests wait for approval (symbolon clerk requests)"},
        {"SELECT 1 FROM events", "events of OpenCRVS wait (symbolon office)"},
        {"SELECT 1 FROM dispatches WHERE state = 2",
         "notices wait for their answers (symbolon notices exchange)"},
        {"SELECT 1 FROM offices", "it has offices of its own"}};
    for (const auto& [sql, why] : kWaits) {
      ASSIGN_OR_RETURN(const bool waits, source_->storage().database().HasRow(sql));
      if (waits)
        return absl::FailedPreconditionError(fmt::format("{} cannot be merged: {}", source_->file(), why));
    }
    return absl::OkStatus();
  }

  absl::StatusOr<MergedVault> Describe(const VaultToMerge& vault, VaultKey key) {
    ASSIGN_OR_RETURN(const RecordId next, target_.records().NextId());
    ASSIGN_OR_RETURN(const RecordId end, source_->records().NextId());
    ASSIGN_OR_RETURN(const uint64_t transactions, source_->network().KnownSequence());
    ASSIGN_OR_RETURN(const LogHead head, source_->log().Head());
    ASSIGN_OR_RETURN(const auto shapeless,
                     source_->storage().database().Integers("SELECT 1 FROM shapeless LIMIT 1"));
    return MergedVault{target_.merged().size() + 1,
                       std::move(key),
                       next - kFirstRecord,
                       end - kFirstRecord,
                       vault.office,
                       vault.ledger_office,
                       vault.lists_url,
                       NowMs(),
                       transactions,
                       head.lines,
                       head.hash,
                       false,
                       !shapeless.empty()};
  }

  // `columns` has 'n' for each number and 'b' for bytes. The statement gets the offset of ids as ?1, and that of lines as ?2.
  absl::Status Copy(const MergedVault& merged, const char* table, std::string_view columns, SqlText select) {
    ASSIGN_OR_RETURN(Statement get, source_->storage().database().Use(select));
    get.Bind(0, merged.offset).Bind(1, merged.number << kMergedShift);
    Rows rows{columns.size()};
    for (bool more = true; more;) {
      ASSIGN_OR_RETURN(more, get.Step());
      for (int i = 0; more && std::cmp_less(i, columns.size()); ++i)
        get.IsNull(i)       ? rows.AddNull()
        : columns[i] == 'n' ? rows.Add(get.Integer(i))
                            : rows.Add(Bytes(get.Blob(i)));
      if (more && rows.values.size() < kAtOnce * rows.columns) continue;
      RETURN_IF_ERROR(into_.Insert(table, rows));
      rows.values.clear();
    }
    return absl::OkStatus();
  }

  absl::Status TakeAll(MergedVault& merged, MergeResult& result) {
    // Otherwise the merged batches would count as entries up to which the own keys were checked.
    ASSIGN_OR_RETURN(const uint64_t checked, target_.network().CheckedEntry());
    RETURN_IF_ERROR(Settings(into_).Set("checked", checked));
    RETURN_IF_ERROR(Copy(merged, "batches", "nnnnnnbbb",
                         "SELECT first + ?1, count, time, keep_until, entry, attestation, signed, body, "
                         "receipt FROM batches"));
    RETURN_IF_ERROR(Copy(merged, "unprinted", "n", "SELECT id + ?1 FROM unprinted"));
    RETURN_IF_ERROR(RowSources(target_).TakeOver(*source_, kWholeAgency, merged.office, merged.offset));
    RETURN_IF_ERROR(RetireFormerCauses(into_));
    RETURN_IF_ERROR(Copy(merged, "causes", "nnnn",
                         "SELECT record + ?1, kind, 0, is_lifted FROM causes WHERE notice = 0"));
    RETURN_IF_ERROR(Copy(merged, "holds", "nnnn", "SELECT * FROM holds"));
    RETURN_IF_ERROR(Copy(merged, "log", "nb", "SELECT line + ?2, sealed FROM log"));
    RETURN_IF_ERROR(Copy(merged, "reasons", "nb", "SELECT line + ?2, sealed FROM reasons"));
    RETURN_IF_ERROR(Copy(merged, "tag_limits", "nnn", "SELECT id + ?1, scope, is_due FROM tag_limits"));
    RETURN_IF_ERROR(TagLimits(target_).FinishMerge(*source_, merged.office));
    RETURN_IF_ERROR(Copy(merged, "ties", "nnn", "SELECT line + ?2, first + ?1, last + ?1 FROM ties"));
    RETURN_IF_ERROR(Copy(merged, "retention", "nn", "SELECT id + ?1, until FROM retention"));
    RETURN_IF_ERROR(Retention(target_).TakePauseOf(*source_));
    RETURN_IF_ERROR(TakePublications(merged));
    RETURN_IF_ERROR(TakeNumbers(merged));
    RETURN_IF_ERROR(NoticeStore(target_).TakeOver(permit_, *source_, merged));
    for (uint64_t first = 1; first <= merged.count; first += kAtOnce) {
      RETURN_IF_ERROR(TakeRecords(merged, first));
      on_progress_("merging", std::min(first + kAtOnce - 1, merged.count), merged.count);
    }
    RETURN_IF_ERROR(Copy(merged, "former_numbers", "nn", "SELECT id + ?1, number FROM former_numbers"));
    RETURN_IF_ERROR(Refiler(target_, target_.writer(permit_)).TakeOver(*source_, merged));
    RETURN_IF_ERROR(Settings(into_).Set("shapes below", merged.offset + merged.count + 1));
    RETURN_IF_ERROR(PeopleIndex(target_).NoteIndexedBelow(kFirstRecord + merged.offset + merged.count));
    // It may have been merged before, and changed, in a database that was restored since.
    RETURN_IF_ERROR(RecoveryNotes(target_).BeginRestoring(RecordId(merged.offset)));
    RETURN_IF_ERROR(ProtectedPeople(target_).TakeOver(*source_, merged.offset));
    RETURN_IF_ERROR(RefuseProgramsWithoutSources(into_));
    ASSIGN_OR_RETURN(const bool has_categories,
                     Settings(source_->storage().database()).Has(kKnowsCategories));
    if (has_categories) RETURN_IF_ERROR(RefuseProgramsWithoutCategories(into_));
    RETURN_IF_ERROR(TakeOverCauseSources(target_, *source_, merged.offset));
    RETURN_IF_ERROR(TakeOverLiftedGrounds(into_, source_->storage().database(), merged));
    ASSIGN_OR_RETURN(const std::vector<SurvivorLink> links, AllSurvivorLinks(*source_));
    for (const SurvivorLink link : links)
      RETURN_IF_ERROR(
          StoreSurvivorLink(target_, {link.duplicate + merged.offset, link.survivor + merged.offset}));
    RETURN_IF_ERROR(Cases(target_).TakeOver(*source_, merged));
    RETURN_IF_ERROR(IndexLog(merged));
    RETURN_IF_ERROR(TakeOverRunMemories(target_, *source_, merged));
    RETURN_IF_ERROR(TakeStaff(merged, result));
    RETURN_IF_ERROR(MappingStore(target_).TakeOver(*source_, merged.office));
    for (uint64_t list = 0; !merged.lists_url.empty() && list * documents::kRecordsPerList <= merged.count;
         ++list)
      RETURN_IF_ERROR(target_.outbox().MarkListSigned(merged.List(list), /*now_ms=*/0));
    RETURN_IF_ERROR(AddMergedVault(into_, target_.key(), merged));
    ASSIGN_OR_RETURN(const OfficeEntry office, Offices(target_).Get(merged.office));
    return target_.log().Add(
        {Act::kMerge, IdRanges::Span(kFirstRecord + merged.offset, merged.count),
         fmt::format("{}; its log: {}", office.code, LogHeadText({merged.log_lines, merged.log_hash}))});
  }

  absl::Status DoubtMergedCauses(const MergedVault& merged) {
    return into_.Run(
        "INSERT INTO causes SELECT DISTINCT record, CAST(? AS BIGINT), 0, 0 FROM causes WHERE "
        "is_lifted = 0 AND record > ? ON CONFLICT (record, kind, notice) DO UPDATE SET is_lifted = 0",
        uint64_t{Cause::kRestore}, merged.offset);
  }

  absl::Status TakePublications(const MergedVault& merged) {
    RETURN_IF_ERROR(Copy(
        merged, "publications", "nnnnnnnb",
        "SELECT publication + ?2, time, office, type, state, source, was_partial, sealed FROM publications"));
    RETURN_IF_ERROR(Copy(merged, "publication_batches", "nnnn",
                         "SELECT first + ?1, count, added, publication + ?2 FROM publication_batches"));
    RETURN_IF_ERROR(
        Copy(merged, "publication_events", "nnnb",
             "SELECT id + ?1, kind, publication + ?2 * (publication > 0), former FROM publication_events"));
    RETURN_IF_ERROR(Copy(merged, "publication_numbers", "nn",
                         "SELECT number, publication + ?2 FROM publication_numbers"));
    return into_.Run("UPDATE publications SET office = ? WHERE publication > ?", merged.office,
                     merged.number << kMergedShift);
  }

  // Hashes without a record keep the old key (RecordSearch::KeysBeforeMerge).
  absl::Status TakeNumbers(MergedVault& merged) {
    ASSIGN_OR_RETURN(merged.has_ended_numbers,
                     source_->storage().database().HasRow(
                         "SELECT 1 FROM ended_numbers UNION ALL SELECT 1 FROM settings WHERE (name "
                         "GLOB 'revoked *' OR name GLOB 'format 0 *') AND value <> 0 "
                         "UNION ALL SELECT 1 FROM records AS old WHERE sealed IS NULL AND NOT EXISTS "
                         "(SELECT 1 FROM records WHERE replaces = old.id AND number = old.number)"));
    RETURN_IF_ERROR(Copy(merged, "ended_numbers", "n",
                         "SELECT number FROM ended_numbers UNION SELECT CAST(substr(name, 9) AS INTEGER) "
                         "FROM settings WHERE name GLOB 'revoked *' "
                         "UNION SELECT CAST(substr(name, 10) AS INTEGER) FROM settings WHERE name GLOB "
                         "'format 0 *' AND value <> 0"));
    RETURN_IF_ERROR(
        Copy(merged, "settings", "bb", "SELECT name, value FROM settings WHERE name GLOB 'suspended *'"));
    for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
      ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, source_->shapes().NumberShapes(*type));
      for (const Bytes& shape : shapes) RETURN_IF_ERROR(target_.shapes().NoteShape(type->type, shape));
    }
    return absl::OkStatus();
  }

  absl::Status TakeRecords(const MergedVault& merged, uint64_t first) {
    const VaultKey& key = target_.key();
    Rows records{5}, written{2}, owners{3};
    std::vector<IndexedRecord> indexed;
    std::map<uint64_t, Bytes> plain;  // for the comparison
    ASSIGN_OR_RETURN(Statement get, source_->storage().database().Use(
                                        "SELECT id, number, standing, replaces + ?3, sealed IS NULL "
                                        "FROM records WHERE id >= ?1 AND id < ?2"));
    for (get.Bind(0, first).Bind(1, first + kAtOnce).Bind(2, merged.offset);;) {
      ASSIGN_OR_RETURN(const bool more, get.Step());
      if (!more) break;
      const RecordId id = RecordId(get.Integer(0)) + merged.offset;
      if (get.Integer(4) != 0) {
        records.Add(id).Add(get.Integer(1)).Add(get.Integer(2)).Add(get.MaybeInteger(3)).AddNull();
        owners.Add(id).Add(merged.office).Add(uint64_t{0});
        continue;
      }
      ASSIGN_OR_RETURN(HeldRecord held, source_->records().Record(RecordId(get.Integer(0))));
      ASSIGN_OR_RETURN(held.former.keys, PeopleIndex(*source_).FormerKeysFor(held, key));
      const RecordKeys& keys =
          indexed.emplace_back(IndexedRecord{id, target_.search().KeysOf(held, merged.office)}).keys;
      records.Add(id)
          .Add(keys.number)
          .Add(get.Integer(2))
          .Add(get.MaybeInteger(3))
          .Add(key.Seal(id.value(), plain[id.value()] = EncodeHeldRecord(held)));
      owners.Add(id).Add(merged.office).Add(uint64_t{held.is_restricted});
      if (!held.written.empty())
        written.Add(id).Add(key.Seal(VaultKey::Sealed::kWrittenNumber, id.value(), held.written));
      RETURN_IF_ERROR(TakeNotes(held, merged.office));
    }
    for (const auto& [table, rows] :
         {std::pair("records", &records), {"written_numbers", &written}, {"owners", &owners}})
      RETURN_IF_ERROR(into_.Insert(table, *rows));
    RETURN_IF_ERROR(target_.record_index().Add(indexed));
    ASSIGN_OR_RETURN(
        Statement back,
        into_.Use("SELECT id, sealed FROM records WHERE id >= ? AND id < ? AND sealed IS NOT NULL"));
    for (back.Bind(0, first + merged.offset).Bind(1, first + merged.offset + kAtOnce);;) {
      ASSIGN_OR_RETURN(const bool more, back.Step());
      if (!more) break;
      ASSIGN_OR_RETURN(Bytes read, key.Unseal(back.Integer(0), back.Blob(1)));
      const WipeOnExit wipe(read);
      if (read != plain[back.Integer(0)]) break;
      sodium_memzero(plain[back.Integer(0)].data(), read.size());
      plain.erase(back.Integer(0));
    }
    return plain.empty()
               ? absl::OkStatus()
               : absl::DataLossError(into_.file() +
                                     " does not keep the records as they were written. Nothing was merged");
  }

  // What the register and format 0 have said of its number.
  absl::Status TakeNotes(const HeldRecord& held, OfficeId office) {
    const identity::RecordType& type = *held.record.type;
    ASSIGN_OR_RETURN(const InRegister standing,
                     source_->register_notes().StandingInRegister(type, held.number));
    if (standing != InRegister::kValid)
      RETURN_IF_ERROR(target_.writer(permit_).SetStandingInRegister(type, held.number, standing, office));
    const Bytes canonical = held.record.values[type.key_slot].value_or("");
    ASSIGN_OR_RETURN(const std::optional<ledger::Status> old,
                     source_->register_notes().StatusInFormat0(type, canonical));
    if (!old) return absl::OkStatus();
    const OfficeLog::As as(target_.log(), {{.kind = Actor::Kind::kConnector, .office = office}});
    return target_.writer(permit_).SetStatusInFormat0(type, {canonical}, *old);
  }

  absl::Status IndexLog(const MergedVault& merged) {
    OfficeLog log = target_.MergedLog(merged);
    for (uint64_t first = 1; first <= merged.log_lines; first += kAtOnce) {
      const uint64_t last = std::min(merged.log_lines, first + kAtOnce - 1);
      ASSIGN_OR_RETURN(const std::vector<LogLine> lines, log.Read(first, last));
      ASSIGN_OR_RETURN(const std::vector<LogLine> wanted, source_->log().Read(first, last));
      if (!std::ranges::equal(lines, wanted, {}, &LogLine::hash, &LogLine::hash) ||
          !std::ranges::equal(lines, wanted, {}, &LogLine::reason, &LogLine::reason))
        return absl::DataLossError(into_.file() +
                                   " does not keep the log as it was written. Nothing was merged");
      RETURN_IF_ERROR(
          LogIndex(into_, target_.key()).AddMerged(lines, merged.number << kMergedShift, merged.offset));
    }
    return absl::OkStatus();
  }

  // An office's auditor or token must not become one of the whole state.
  absl::Status TakeStaff(const MergedVault& merged, MergeResult& result) {
    ASSIGN_OR_RETURN(std::vector<StaffMember> all, Staff(*source_).Members());
    for (StaffMember& one : all) {
      one.actor.office = merged.office;
      const absl::Status added =
          one.actor.kind == Actor::Kind::kClerk ? Staff(target_).Insert(one) : absl::AlreadyExistsError("");
      if (!absl::IsAlreadyExists(added)) RETURN_IF_ERROR(added);
      if (!added.ok()) result.staff_left_out.push_back(one.actor.name);
    }
    ASSIGN_OR_RETURN(const Bytes rules, source_->storage().SealedSetting("rules", VaultKey::Sealed::kRules));
    result.had_rules = rules.size() > 1;
    ASSIGN_OR_RETURN(const Bytes letterhead,
                     source_->storage().SealedSetting("letterhead", VaultKey::Sealed::kLetterhead));
    if (letterhead.empty()) return absl::OkStatus();
    return Offices(target_).StoreLetterhead(merged.office, letterhead);
  }

  absl::StatusOr<MergeResult> Conflicts(const MergedVault& merged, MergeResult result) {
    std::map<const identity::RecordType*, std::vector<Bytes>> shapes;
    for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
      ASSIGN_OR_RETURN(shapes[type], target_.shapes().NumberShapes(*type));
    }
    ASSIGN_OR_RETURN(
        Statement get,
        into_.Use("SELECT id, sealed FROM records WHERE id > ? AND id <= ? AND sealed IS NOT NULL"));
    for (uint64_t after = merged.offset, end = after + merged.count; after < end; after += kAtOnce) {
      std::array<std::multimap<uint64_t, RecordId>, 2> ids;  // by RecordIndex::By and hash
      for (get.Restart().Bind(0, after).Bind(1, std::min(after + kAtOnce, end));;) {
        ASSIGN_OR_RETURN(const bool more, get.Step());
        if (!more) break;
        ASSIGN_OR_RETURN(const HeldRecord held,
                         target_.records().Unsealed(RecordId(get.Integer(0)), get.Blob(1)));
        std::vector<Bytes> spellings = OtherSpellings(held.number, shapes[held.record.type]);
        spellings.push_back(held.number);
        for (const Bytes& spelling : spellings) {
          if (SeparatorsAgree(spelling, held.number))
            ids[RecordIndex::kNumber].emplace(
                target_.hashes().NumberKey(*held.record.type, spelling, merged.office), get.Integer(0));
        }
        if (const auto person = target_.hashes().PersonKey(held.record))
          ids[RecordIndex::kPerson].emplace(*person, get.Integer(0));
      }
      std::set<std::pair<RecordId, RecordId>> pairs;
      for (const RecordIndex::By by : {RecordIndex::kNumber, RecordIndex::kPerson}) {
        std::vector<uint64_t> hashes;
        for (const auto& [hash, id] : ids[by]) hashes.push_back(hash);
        ASSIGN_OR_RETURN(const auto found, PostgresIndex(into_).Find(by, hashes));
        for (const auto& [hash, other] : found) {
          if (merged.Has(RecordId(other))) continue;
          ASSIGN_OR_RETURN(const RecordId newest, target_.records().NewestVersionOf(RecordId(other)));
          for (auto [own, last] = ids[by].equal_range(hash); own != last; ++own) {
            if (!merged.Has(newest) && pairs.emplace(own->second, newest).second)
              RETURN_IF_ERROR(Judge(own->second, newest, by, result));
          }
        }
      }
    }
    return result;
  }

  absl::StatusOr<bool> IsValid(RecordId id) {
    ASSIGN_OR_RETURN(const Version version, target_.records().Get(id));
    ASSIGN_OR_RETURN(const bool is_suspended, target_.records().IsSuspended(version.attestation));
    return version.standing == Standing::kValid && !is_suspended;
  }

  absl::Status Judge(RecordId id, RecordId other_id, RecordIndex::By by, MergeResult& result) {
    ASSIGN_OR_RETURN(const HeldRecord own, target_.records().Record(id));
    const absl::StatusOr<HeldRecord> other = target_.records().Record(other_id);
    if (!absl::IsNotFound(other.status())) RETURN_IF_ERROR(other.status());
    ASSIGN_OR_RETURN(const bool is_valid, IsValid(id));
    ASSIGN_OR_RETURN(const bool is_other_valid, IsValid(other_id));
    if (other.ok() && (other->record.type != own.record.type || IsOfOtherSeries(*other, own.record)))
      return absl::OkStatus();
    const bool is_same =
        !other.ok() ||
        (by == RecordIndex::kPerson ? identity::PersonMark(own.record) == identity::PersonMark(other->record)
                                    : IsSamePerson(own.record, other->record));
    if (is_same && is_valid != is_other_valid)
      result.conflicts.push_back({MergeConflict::kEnded, id, other_id});
    if (!is_valid || !is_other_valid || !other.ok() || (!is_same && by == RecordIndex::kPerson))
      return absl::OkStatus();
    result.conflicts.push_back(
        {is_same ? MergeConflict::kDuplicate : MergeConflict::kSameNumber, id, other_id});
    if (!is_same || !result.is_new) return absl::OkStatus();
    return NoteDuplicates(target_, target_.hashes().NumberKey(*own.record.type, own.number, own.office),
                          *own.office, *other);
  }

  Vault& target_;
  WritePermit permit_;
  Database& into_;
  const OnMoving& on_progress_;
  Vault* source_ = nullptr;
};

absl::StatusOr<MergeResult> MergeVault(Vault& target, const WritePermit& permit, const VaultToMerge& vault,
                                       const OnMoving& on_progress, const BeforeMergeCommit& before_commit) {
  if (!target.is_on_server())
    return absl::FailedPreconditionError("vaults are merged into one on PostgreSQL: add --to");
  RETURN_IF_ERROR(CheckIsStateWide(target.log().actor()));
  const size_t merged_before = target.merged().size();
  absl::StatusOr<MergeResult> result = Merger(target, permit, on_progress).Run(vault, before_commit);
  if (!result.ok()) target.ForgetMergesAfter(merged_before);
  return result;
}

}  // namespace symbolon::office
