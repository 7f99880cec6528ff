#include "office/vault/writing/record_writer.h"

#include <absl/container/flat_hash_map.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "base/secret.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/model/by_hand.h"
#include "office/rules/undo.h"
#include "office/vault/approvals/approval_use.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/replaced_documents.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/notices/notice_matches.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/notices/notice_upkeep.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/outbox/ledger_outbox.h"
#include "office/vault/outbox/tag_limits.h"
#include "office/vault/outbox/tag_notes.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/duplicate_pairs.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/records/retention.h"
#include "office/vault/search/people_index.h"
#include "office/vault/search/postgres_index.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/row_sources.h"
#include "office/vault/staff/keyed_acts.h"
#include "office/vault/staff/sharing.h"
#include "office/vault/tasks/print_queue.h"
#include "office/vault/tasks/refusal_store.h"
#include "office/vault/writing/restrictions.h"

namespace symbolon::office {

namespace {

absl::Status EndCasesOfReplaced(VaultWithSearch& vault, const VaultBatch& batch,
                                std::span<const IndexedRecord> indexed) {
  std::optional<std::vector<uint64_t>> held_numbers;
  for (const auto& [id, keys] : indexed) {
    const HeldRecord& held = batch.records[id - batch.first];
    if (!held.replaces) continue;
    if (!held_numbers && indexed.size() > 1) {
      ASSIGN_OR_RETURN(held_numbers, Cases(vault).HeldNumbers());
    }
    if (!held_numbers || std::ranges::binary_search(*held_numbers, *keys.number))
      RETURN_IF_ERROR(
          Cases(vault).DeleteSupersededRows(*keys.number, held.author ? held.author->source.name : "", held));
  }
  return absl::OkStatus();
}

// A clerk who overrides an objection is not asked about the same facts again.
absl::Status StoreAnswers(VaultWithSearch& vault, const VaultBatch& batch) {
  for (size_t i = 0; i < batch.records.size(); ++i) {
    const HeldRecord& held = batch.records[i];
    for (const uint64_t notice : held.other_deaths)
      RETURN_IF_ERROR(NoticeMatches(vault).SetOtherPerson(notice, batch.first + i));
    if (std::ranges::any_of(held.overrides, &Objection::IsRefusal))
      RETURN_IF_ERROR(Cases(vault).ForgetRefusals(held));
  }
  return absl::OkStatus();
}

std::vector<KeyedAct> KeyedActsOf(const VaultBatch& batch) {
  std::vector<KeyedAct> acts;
  for (size_t i = 0; i < batch.records.size(); ++i) {
    if (const auto& keyed = batch.records[i].keyed) acts.emplace_back(*keyed).record = batch.first + i;
  }
  return acts;
}

}  // namespace

RecordWriter::RecordWriter(VaultWithSearch& vault, const WritePermit& /*permit*/)
    : vault_(vault),
      database_(vault.storage().database()),
      index_(vault.record_index()),
      records_(vault.records()),
      log_(vault.log()) {}

absl::Status RecordWriter::Add(VaultBatch& batch, std::optional<RecordId> instead_of) {
  const ReadScope reads(database_);
  ReadAhead(vault_).Batch(batch);
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  for (const uint64_t request : batch.requests) RETURN_IF_ERROR(UseUpApproval(vault_, request));
  if (instead_of) RETURN_IF_ERROR(Remove(*instead_of));
  RETURN_IF_ERROR(HideAdopted(batch));
  RETURN_IF_ERROR(PeopleIndex(vault_).CatchUp());
  ASSIGN_OR_RETURN(batch.first, records_.NextId());
  // A batch that is made anew nearly always gets its ids again. Then its line still holds.
  const bool is_logged = instead_of == batch.first;
  if (instead_of && !is_logged) RETURN_IF_ERROR(LogWithdrawal(*instead_of, batch.records.size()));
  RETURN_IF_ERROR(Retention(vault_).AddDates(batch));
  RETURN_IF_ERROR(database_.Run("INSERT INTO batches VALUES (?, ?, ?, ?, NULL, NULL, ?, ?, NULL)",
                                batch.first, uint64_t{batch.records.size()}, batch.time_ms,
                                batch.keep_until_ms, batch.signed_batch, batch.body));
  RETURN_IF_ERROR(instead_of ? Publications(vault_).MoveBatch(*instead_of, batch.records.size(), batch.first)
                             : Publications(vault_).NoteBatch(batch));
  RETURN_IF_ERROR(instead_of ? KeyedActs(vault_).MoveBatch(*instead_of, batch.records.size(), batch.first)
                             : KeyedActs(vault_).Add(KeyedActsOf(batch)));
  RETURN_IF_ERROR(AddRecords(batch));
  RETURN_IF_ERROR(ProtectedPeople(vault_).AddBatch(batch));
  RETURN_IF_ERROR(NoticeMatches(vault_).NoteVersions(batch));
  RETURN_IF_ERROR(StoreAnswers(vault_, batch));
  RETURN_IF_ERROR(vault_.shapes().LearnShapes(&batch));
  RETURN_IF_ERROR(NoteRenewals(vault_, batch));
  RETURN_IF_ERROR(AddInitialCauses(batch));
  if (!is_logged) RETURN_IF_ERROR(LogBatch(batch));
  RETURN_IF_ERROR(LogOverrides(batch));
  RETURN_IF_ERROR(NoteRestrictedNumbers(batch.records));
  ASSIGN_OR_RETURN(const std::vector<RecordId> born_revoked, TagLimits(vault_).Add(batch));
  for (const RecordId id : born_revoked) RETURN_IF_ERROR(UpdateStanding(id, Standing::kToRevoke).status());
  if (!is_logged && !born_revoked.empty())
    RETURN_IF_ERROR(log_.Add({Act::kRevoke, IdRanges::Of(born_revoked)}));
  return transaction.Commit();
}

absl::Status RecordWriter::Confirm(RecordId first, ByteView receipt, uint64_t entry_index,
                                   AttestationNumber first_attestation, std::optional<uint64_t> tagged_with) {
  static constexpr char kHasHistory[] =
      "SELECT 1 FROM causes WHERE record >= ?1 UNION ALL SELECT 1 FROM records WHERE id >= ?1 AND replaces + "
      "0 > 0 LIMIT 1";
  const ReadScope reads(database_);
  database_.Expect(kHasHistory, first);
  Settings(database_).Expect({"sequence"});
  ReadAhead(vault_).Outbox();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(const bool has_history, database_.HasRow(kHasHistory, first));
  RETURN_IF_ERROR(
      database_.Run("UPDATE batches SET receipt = ?, entry = ?, attestation = ?, body = x'' WHERE first = ?",
                    receipt, entry_index, first_attestation, first));
  // Not before: another batch may get the ids of a pending one.
  if (tagged_with) RETURN_IF_ERROR(TagNotes(vault_, *tagged_with).NoteDone(first));
  RETURN_IF_ERROR(vault_.network().CountTransaction());
  if (!has_history) return transaction.Commit();
  RETURN_IF_ERROR(SuspendNewVersions(first, first_attestation));
  // Only a record's newest version keeps its content. One that was revoked before never passes SetDone again.
  ASSIGN_OR_RETURN(
      const std::vector<RecordId> continued,
      database_.Integers<RecordId>(
          "SELECT id FROM records WHERE +standing = 4 AND sealed IS NOT NULL AND id IN (SELECT replaces "
          "FROM records WHERE id >= ?1 AND id < (SELECT first + count FROM batches WHERE first = ?1))",
          first));
  if (continued.empty()) return transaction.Commit();
  RETURN_IF_ERROR(Destroy(continued));
  RETURN_IF_ERROR(transaction.Commit());
  return database_.PurgeDeleted();
}

absl::Status RecordWriter::Forget(RecordId first) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(const VaultBatch batch, LedgerOutbox(vault_).PendingBatch(first));
  RETURN_IF_ERROR(Remove(first));
  RETURN_IF_ERROR(Publications(vault_).MoveBatch(first, batch.records.size(), std::nullopt));
  RETURN_IF_ERROR(KeyedActs(vault_).MoveBatch(first, batch.records.size(), std::nullopt));
  RETURN_IF_ERROR(PeopleIndex(vault_).CatchUp());
  RETURN_IF_ERROR(vault_.shapes().LearnShapes());
  RETURN_IF_ERROR(LogWithdrawal(first, batch.records.size()));
  RETURN_IF_ERROR(transaction.Commit());
  return database_.PurgeDeleted();
}

absl::Status RecordWriter::Restrict(RecordId id, bool is_restricted) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(id, records_.NewestVersionOf(id));
  RETURN_IF_ERROR(records_.CheckMayChange(id));
  ASSIGN_OR_RETURN(HeldRecord held, records_.Record(id));
  held.is_restricted = true;
  if (!MaySee(log_.actor(), held)) return OnlyItsOwnOffice();
  held.is_restricted = false;
  if (!is_restricted && IsRestricted(held))
    return absl::FailedPreconditionError("a protection status is always restricted");
  RETURN_IF_ERROR(SetRestricted(id, std::move(held), is_restricted));
  return transaction.Commit();
}

absl::Status RecordWriter::SetRestricted(RecordId id, HeldRecord held, bool is_restricted) {
  RETURN_IF_ERROR(StoreRestriction(vault_, id, *held.office, is_restricted));
  if (is_restricted) {
    RETURN_IF_ERROR(NoteRestriction(id));
    held.is_restricted = true;
    RETURN_IF_ERROR(NoteRestrictedNumbers({&held, 1}));
  } else {
    // Only the office that has restricted a child may let its copy be found.
    ASSIGN_OR_RETURN(const auto births, PeopleIndex(vault_).RestrictedBirthsOf(SubjectsOf(held.record)[0]));
    if (std::ranges::all_of(births, [&](const PersonMatch& one) { return one.held.office == held.office; }))
      RETURN_IF_ERROR(TagLimits(vault_).Lift(id));
  }
  RETURN_IF_ERROR(NoteTaggedNumber(id, held));
  ASSIGN_OR_RETURN(const std::optional<StoredNotice> death, NoticeStore(vault_).OfDeath(id));
  return death ? NoticeMatches(vault_).Demand(death->id)
               : absl::OkStatus();  // Other offices may hear of it now.
}

// The new version inherits the restriction. Its author may belong to an office above, and so loses sight of it too.
absl::Status RecordWriter::HideAdopted(const VaultBatch& batch) {
  for (const HeldRecord& next : batch.records) {
    if (!next.is_adoption) continue;
    ASSIGN_OR_RETURN(HeldRecord held, records_.Record(*next.replaces));
    const OfficeLog::As as(log_, next.author == nullptr ? log_.author() : *next.author);
    if (!held.is_restricted) RETURN_IF_ERROR(SetRestricted(*next.replaces, std::move(held), true));
  }
  return absl::OkStatus();
}

// Triggers take any change of `sealed` for an erasure, so this puts the written number back, and leaves undecided versions alone.
absl::Status RecordWriter::NoteLastRow(const LastRowPlan& plan) {
  const auto& [id, source, row, behind, refused] = plan;
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(const Version version, records_.Get(id));
  const bool is_revoked = version.standing != Standing::kValid;
  if ((is_revoked && refused.empty()) || version.erased || version.undecided) return transaction.Commit();
  ASSIGN_OR_RETURN(HeldRecord held, records_.Record(id));
  if (row) held.by_hand.value().last_rows[LineageOf(source)] = *row;
  SetBehind(held, behind);
  held.changes.insert(held.changes.end(), refused.begin(), refused.end());
  Bytes plain = EncodeHeldRecord(held);
  const WipeOnExit wipe(plain);
  RETURN_IF_ERROR(RefuseProgramsWithoutSources(database_));
  RETURN_IF_ERROR(
      database_.Run("UPDATE records SET sealed = ? WHERE id = ?", vault_.key().Seal(id.value(), plain), id));
  RETURN_IF_ERROR(
      database_.Run("INSERT INTO written_numbers VALUES (?, ?)", id,
                    vault_.key().Seal(VaultKey::Sealed::kWrittenNumber, id.value(), held.AsRegistered())));
  if (is_revoked) return transaction.Commit();  // The cases about its return stay open.
  ASSIGN_OR_RETURN(const Bytes filed, Filings(vault_).FiledNumber(id, held.number));
  RETURN_IF_ERROR(Cases(vault_).DeleteSupersededRows(
      vault_.hashes().NumberKey(*held.record.type, filed, held.office), source, held));
  return transaction.Commit();
}

// A new version stays with the office of the old one, whoever has made it.
absl::Status RecordWriter::AddOwners(VaultBatch& batch) {
  Rows owners{3};
  for (size_t i = 0; i < batch.records.size(); ++i) {
    HeldRecord& held = batch.records[i];
    if (held.replaces) {
      ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT office, is_restricted FROM owners WHERE id = ?"));
      ASSIGN_OR_RETURN(const bool found, get.Bind(0, held.replaces).Step());
      held.office = OfficeId(found ? get.Integer(0) : 0);
      held.is_restricted |= found && get.Integer(1) != 0;
    }
    if (!held.office) held.office = log_.office();
    if (*held.office != kWholeAgency || held.is_restricted)
      owners.Add(batch.first + i).Add(held.office).Add(uint64_t{held.is_restricted});
  }
  if (!owners.values.empty()) RETURN_IF_ERROR(BeginSharing(vault_));
  return database_.Insert("owners", owners);
}

absl::Status RecordWriter::InsertRecords(std::span<const HeldRecord> records,
                                         std::span<const IndexedRecord> indexed) {
  if (records.empty()) return absl::OkStatus();
  const std::vector<VaultKey::Nonce> nonces = VaultKey::DrawNonces(records.size());
  Rows rows{5};
  rows.values.reserve(rows.columns * records.size());
  for (size_t i = 0; i < records.size(); ++i) {
    const auto& [id, keys] = indexed[i];
    Bytes plain = EncodeHeldRecord(records[i]);
    const WipeOnExit wipe(plain);
    rows.Add(id)
        .Add(keys.number)
        .Add(static_cast<uint64_t>(Standing::kValid))
        .Add(records[i].replaces)
        .Add(vault_.key().Seal(id.value(), plain, nonces[i]));
  }
  RETURN_IF_ERROR(database_.Insert("records", rows));
  // Most numbers of a batch are written alike, and need no row of their own.
  const Bytes signs = SeparatorsOf(records[0].number, records[0].AsRegistered());
  RETURN_IF_ERROR(
      database_.Run("INSERT INTO separators VALUES (?, ?, ?) ON CONFLICT (first) DO UPDATE SET "
                    "count = excluded.count, signs = excluded.signs",
                    indexed[0].id, uint64_t{records.size()}, signs));
  Rows written{2};
  for (size_t i = 0; i < records.size(); ++i) {
    if (records[i].AsRegistered() == WithSeparators(records[i].number, signs)) continue;
    written.Add(indexed[i].id)
        .Add(vault_.key().Seal(VaultKey::Sealed::kWrittenNumber, indexed[i].id.value(),
                               records[i].AsRegistered()));
  }
  return database_.Insert("written_numbers", written);
}

// What waits (office/waiting) is noted here, where the records of all programs pass.
absl::Status RecordWriter::AddRecords(VaultBatch& batch) {
  RETURN_IF_ERROR(AddOwners(batch));  // this may rebuild the index
  ASSIGN_OR_RETURN(const RecordIndex::Hold hold, index_.HoldStill());
  if (!batch.records.empty() && IsEvisa(*batch.records[0].record.type)) {
    RETURN_IF_ERROR(RefuseProgramsWithoutSources(database_));
    const auto has_category = [](const HeldRecord& one) { return !one.record.Get("category").empty(); };
    if (std::ranges::any_of(batch.records, has_category))
      RETURN_IF_ERROR(RefuseProgramsWithoutCategories(database_));
    // A post can check the seal only once its status list is signed.
    for (const RecordId id : {batch.first, batch.first + batch.records.size() - 1})
      RETURN_IF_ERROR(LedgerOutbox(vault_).MarkListDue(id, NowMs() - kListIsNewMs));
  }
  std::vector<uint64_t> persons;
  std::vector<IndexedRecord> indexed;
  indexed.reserve(batch.records.size());
  RowSources sources(vault_);
  for (size_t i = 0; i < batch.records.size(); ++i) {
    HeldRecord& held = batch.records[i];
    RETURN_IF_ERROR(PeopleIndex(vault_).KeepFormerIdentity(held));
    RETURN_IF_ERROR(sources.KeepLastRows(held));
    if (HasNewerNotes(held)) RETURN_IF_ERROR(RefuseProgramsWithoutSources(database_));
    indexed.push_back({batch.first + i, batch.keys.empty() ? vault_.search().KeysOf(held, held.office)
                                                           : std::move(batch.keys[i])});
    if (!held.former.marks.empty()) indexed.back().keys.words = vault_.search().KeysOf(held).words;
    if (held.replaces && Filings(vault_).is_used()) {
      ASSIGN_OR_RETURN(const Bytes filed, Filings(vault_).FiledNumber(*held.replaces, held.number));
      indexed.back().keys.number = vault_.hashes().NumberKey(*held.record.type, filed, held.office);
    }
    if (const RecordKeys& keys = indexed.back().keys; keys.person && keys.not_before != kAfterAllRecords)
      persons.push_back(*keys.person);
  }
  RETURN_IF_ERROR(index_.Expect(RecordIndex::kPerson, persons));
  RETURN_IF_ERROR(InsertRecords(batch.records, indexed));
  absl::flat_hash_map<uint64_t, RecordId> first_of_person(batch.records.size());
  for (const auto& [id, keys] : indexed) {
    const HeldRecord& held = batch.records[id - batch.first];
    RETURN_IF_ERROR(PeopleIndex(vault_).NotePairs(held, *keys.number));
    const RecordId earlier = keys.person ? first_of_person.emplace(*keys.person, id).first->second : id;
    if (held.replaces) {
      RETURN_IF_ERROR(UpdateStanding(*held.replaces, Standing::kToReplace).status());
      if (held.is_unlinked)
        RETURN_IF_ERROR(
            database_.Run("INSERT INTO unlinked VALUES (?) ON CONFLICT DO NOTHING", held.replaces));
      continue;
    }
    ASSIGN_OR_RETURN(const std::optional<HeldRecord> twin,
                     vault_.search().FindDuplicate(held.record, held.number, keys,
                                                   earlier == id ? std::nullopt : std::optional(earlier),
                                                   Standing::kValid, /*as_actor=*/false));
    if (twin && !IsRevokedAtOnce(held))
      RETURN_IF_ERROR(NoteDuplicates(vault_, *keys.number, *held.office, *twin));
  }
  batch.keys.clear();
  RETURN_IF_ERROR(EndCasesOfReplaced(vault_, batch, indexed));
  RETURN_IF_ERROR(RefusalStore(database_, vault_.key()).RemoveNumbersFrom(batch.first));
  RETURN_IF_ERROR(Cases(vault_).EndRowsPublishedFrom(batch.first));
  RETURN_IF_ERROR(PrintQueue(database_).AddFrom(batch.first));
  RETURN_IF_ERROR(index_.Add(indexed));
  return PeopleIndex(vault_).NoteIndexedBelow(batch.first + indexed.size());
}

// After an undoing, the right table or a form publishes the record as a new one, and needs the approval for that.
static absl::StatusOr<bool> FollowsUndoneAddition(VaultWithSearch& vault, const HeldRecord& next) {
  if (IsRevokedAtOnce(next) || HasObjection(next.overrides, Objection::kRevoked)) return false;
  ASSIGN_OR_RETURN(RecordHistory history, Publications(vault).HistoryOf(*next.replaces));
  std::erase_if(history, [&](const RecordEvent& event) { return event.version > *next.replaces; });
  return EndingBy(history) == Ending::kUndone;
}

// A line names all that its author has in the batch, and the old versions that these replace.
absl::Status RecordWriter::LogBatch(const VaultBatch& batch) {
  struct Part {
    const Author* author;
    std::vector<RecordId> ids{}, corrected{}, reissued{}, hidden{};
    std::set<std::string_view> fields{};  // that the corrections change
  };
  std::vector<Part> parts;
  for (size_t i = 0; i < batch.records.size(); ++i) {
    const HeldRecord& held = batch.records[i];
    const auto known = std::ranges::find(parts, held.author.get(), &Part::author);
    Part& part = known == parts.end() ? parts.emplace_back(Part{held.author.get()}) : *known;
    part.ids.push_back(batch.first + i);
    if (!held.replaces && held.is_restricted) part.hidden.push_back(batch.first + i);
    if (!held.replaces) continue;
    const absl::StatusOr<HeldRecord> before = records_.Record(*held.replaces);
    ASSIGN_OR_RETURN(const bool is_new, before.ok() && before->standing != Standing::kValid
                                            ? FollowsUndoneAddition(vault_, held)
                                            : false);
    if (is_new) continue;
    (before.ok() && before->record.values == held.record.values ? part.reissued : part.corrected)
        .push_back(*held.replaces);
    for (const identity::Slot& slot : held.record.type->slots) {
      if (before.ok() && slot.presence != identity::Presence::kDerived &&
          before->record.values[slot.number] != held.record.values[slot.number])
        part.fields.insert(slot.name);
    }
  }
  for (const auto& [author, all, corrected, reissued, hidden, fields] : parts) {
    const OfficeLog::As as(log_, author == nullptr ? log_.author() : *author);
    const IdRanges ids = IdRanges::Of(all);
    if (corrected.size() + reissued.size() < all.size()) RETURN_IF_ERROR(log_.Add({Act::kPublish, ids}));
    if (!corrected.empty())
      RETURN_IF_ERROR(
          log_.Add({Act::kCorrect, IdRanges::Of(corrected), fmt::to_string(fmt::join(fields, ", ")), ids}));
    if (!reissued.empty()) RETURN_IF_ERROR(log_.Add({Act::kReissue, IdRanges::Of(reissued), "", ids}));
    if (!hidden.empty()) RETURN_IF_ERROR(log_.Add({Act::kRestrict, IdRanges::Of(hidden)}));
  }
  return absl::OkStatus();
}

absl::Status RecordWriter::LogOverrides(const VaultBatch& batch) {
  std::map<std::pair<std::string, const Author*>, std::vector<RecordId>> lines;
  for (size_t i = 0; i < batch.records.size(); ++i) {
    const HeldRecord& held = batch.records[i];
    if (!held.overrides.empty())
      lines[{EncodeObjections(held.overrides), held.author.get()}].push_back(batch.first + i);
  }
  for (const auto& [what, ids] : lines) {
    const OfficeLog::As as(log_, what.second == nullptr ? log_.author() : *what.second);
    RETURN_IF_ERROR(log_.Add({Act::kOverride, IdRanges::Of(ids), what.first}));
  }
  return absl::OkStatus();
}

// Other records will get these ids.
absl::Status RecordWriter::LogWithdrawal(RecordId first, uint64_t count) {
  const IdRanges ids = IdRanges::Span(first, count);
  RETURN_IF_ERROR(DestroyTextsAbout(vault_, ids));
  RETURN_IF_ERROR(NoticeUpkeep(database_).RemoveMatches(first, count));
  return log_.Add({Act::kWithdraw, ids});
}

absl::Status RecordWriter::Remove(RecordId first) {
  ASSIGN_OR_RETURN(const VaultBatch batch, LedgerOutbox(vault_).PendingBatch(first));
  std::vector<RecordId> ids;
  for (size_t i = 0; i < batch.records.size(); ++i) {
    if (const std::optional<RecordId> replaced = batch.records[i].replaces) {
      RETURN_IF_ERROR(UpdateStanding(*replaced, Standing::kValid).status());
    }
    ids.push_back(first + i);
  }
  RETURN_IF_ERROR(Destroy(ids));
  RETURN_IF_ERROR(DeleteRows(first, ids.size()));
  return database_.Run("DELETE FROM batches WHERE first = ?", first);
}

absl::Status RecordWriter::DeleteRows(RecordId first, uint64_t count) {
  ASSIGN_OR_RETURN(const std::vector<IndexedRecord> records, vault_.search().KeysBetween(first, count));
  RETURN_IF_ERROR(index_.Remove(records));
  RETURN_IF_ERROR(database_.Run("DELETE FROM records WHERE id >= ? AND id < ?", first, first + count));
  RETURN_IF_ERROR(database_.Run("DELETE FROM owners WHERE id >= ? AND id < ?", first, first + count));
  RETURN_IF_ERROR(TagLimits(vault_).Remove(first, count));
  return RemoveCausesOfBatch(database_, first, count);
}

}  // namespace symbolon::office
