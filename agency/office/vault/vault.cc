#include "office/vault/vault.h"

#include <absl/container/flat_hash_map.h>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "ledger/entries/batch.h"
#include "ledger/proofs/receipt.h"
#include "office/vault/number_shape.h"
#include "office/vault/office_log.h"
#include "office/vault/recovery_notes.h"

namespace symbolon::office {

struct Vault::BatchRow {
  uint64_t first = 0;
  uint64_t time_ms = 0;
  std::optional<uint64_t> first_attestation{};
  uint64_t keep_until_ms = 0;
};

absl::StatusOr<std::optional<uint64_t>> Vault::ByAttestation(uint64_t attestation) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_->Use(
          "SELECT id FROM (SELECT first, count, attestation FROM batches WHERE attestation <= ?1 ORDER BY "
          "attestation DESC "
          "LIMIT 1) AS batch JOIN records ON id = first + ?1 - attestation WHERE ?1 < attestation + count"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, attestation).Step());
  return found ? std::optional(get.Integer(0)) : std::nullopt;
}

absl::StatusOr<Vault::BatchRow> Vault::BatchOf(uint64_t id) {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT first, time, attestation, keep_until FROM batches WHERE first <= ? "
                                  "ORDER BY first DESC LIMIT 1"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  if (!found) return absl::DataLossError(fmt::format("{}: record {} has no batch", file(), id));
  return BatchRow{get.Integer(0), get.Integer(1), get.MaybeInteger(2), get.Integer(3)};
}

absl::StatusOr<Version> Vault::Get(uint64_t id) {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT standing, sealed IS NULL, replaces, status FROM "
                                                 "records LEFT JOIN undecided USING (id) WHERE id = ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  if (!found) return absl::NotFoundError(fmt::format("{} has no record {}", file(), id));
  ASSIGN_OR_RETURN(const BatchRow batch, BatchOf(id));
  Version version{
      id, static_cast<Standing>(get.Integer(0)), get.Integer(1) != 0, get.MaybeInteger(2), {}, batch.time_ms};
  if (const auto status = get.MaybeInteger(3)) version.undecided = static_cast<ledger::Status>(*status);
  if (batch.first_attestation) version.attestation = *batch.first_attestation + id - batch.first;
  return version;
}

absl::StatusOr<HeldRecord> Vault::Unsealed(uint64_t id, ByteView sealed) const {
  if (sealed.empty()) return absl::NotFoundError("this record was erased");
  ASSIGN_OR_RETURN(Bytes plain, key_.Unseal(id, sealed));
  const WipeOnExit wipe(plain);
  return DecodeHeldRecord(plain);
}

absl::StatusOr<HeldRecord> Vault::Record(uint64_t id) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_->Use(
          "SELECT sealed, replaces, standing, written, (SELECT CASE WHEN id < first + count THEN signs END "
          "FROM separators WHERE first <= id ORDER BY first DESC LIMIT 1), office, is_restricted FROM "
          "records "
          "LEFT JOIN written_numbers USING (id) LEFT JOIN owners USING (id) WHERE id = ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  ASSIGN_OR_RETURN(HeldRecord held, Unsealed(id, found ? get.Blob(0) : ByteView()));
  held.replaces = get.MaybeInteger(1);
  held.standing = static_cast<Standing>(get.Integer(2));
  held.office = get.Integer(5);
  held.is_restricted = get.Integer(6) != 0;
  held.written = get.Blob(3).empty()
                     ? WithSeparators(held.number, get.Blob(4))
                     : key_.Unseal(VaultKey::Sealed::kWrittenNumber, id, get.Blob(3)).value_or("");
  if (held.written == held.number) held.written.clear();
  return held;
}

absl::StatusOr<std::vector<std::optional<HeldRecord>>> Vault::RecordsOf(uint64_t first, uint64_t count) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_->Use("SELECT id, sealed, replaces, standing, office, is_restricted FROM records LEFT JOIN "
                     "owners USING (id) WHERE id >= ? AND id < ? AND sealed IS NOT NULL"));
  get.Bind(0, first).Bind(1, first + count);
  for (std::vector<std::optional<HeldRecord>> all(count);;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    ASSIGN_OR_RETURN(HeldRecord held, Unsealed(get.Integer(0), get.Blob(1)));
    held.replaces = get.MaybeInteger(2);
    held.standing = static_cast<Standing>(get.Integer(3));
    held.office = get.Integer(4);
    held.is_restricted = get.Integer(5) != 0;
    all[get.Integer(0) - first] = std::move(held);
  }
}

absl::StatusOr<Bytes> Vault::Receipt(uint64_t id) {
  ASSIGN_OR_RETURN(const BatchRow row, BatchOf(id));
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT receipt FROM batches WHERE first = ?"));
  RETURN_IF_ERROR(get.Bind(0, row.first).Step().status());
  return Bytes(get.Blob(0));
}

absl::StatusOr<identity::Credential> Vault::Credential(uint64_t id) {
  ASSIGN_OR_RETURN(HeldRecord held, Record(id));
  ASSIGN_OR_RETURN(const BatchRow row, BatchOf(id));
  // Until the ledger has its suspension, the voters would sign that it is valid.
  ASSIGN_OR_RETURN(const bool waits, InheritsSuspension(id));
  if (row.first_attestation >= kOfPredecessor)
    return absl::FailedPreconditionError("this version is of the network that has ended");
  if (!row.first_attestation || waits) {
    return absl::FailedPreconditionError(
        "this record is still on its way to the ledger: run `symbolon publish` again");
  }
  ASSIGN_OR_RETURN(const Bytes encoded, Receipt(id));
  ASSIGN_OR_RETURN(const ledger::Receipt receipt, ledger::DecodeReceipt(encoded));
  ASSIGN_OR_RETURN(const ledger::EntryHeader entry, ledger::DecodeEntryHeader(receipt.entry_header));
  ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(entry.payload));
  identity::Credential credential(*held.record.type);
  credential.network = batch.header.network;
  credential.record = std::move(held.record);
  credential.secret = std::move(held.secret);
  ledger::Statement& statement = credential.statement.statement;
  statement.attestation_number = *row.first_attestation + id - row.first;
  statement.issuer = batch.header.issuer;
  statement.record_type = batch.header.record_type;
  statement.version = batch.header.version;
  statement.attested_at_ms = entry.time_ms;
  return credential;
}

absl::StatusOr<std::vector<uint64_t>> Vault::AllVersions(uint64_t id) {
  std::vector<uint64_t> ids = {id};
  for (const char* const sql : {"SELECT replaces FROM records WHERE id = ?1 AND replaces < ?1",
                                "SELECT id FROM records WHERE replaces = ?1 AND id > ?1"}) {
    ASSIGN_OR_RETURN(Statement get, database_->Use(sql));
    for (uint64_t at = id;; at = ids.back()) {
      ASSIGN_OR_RETURN(const bool more, get.Restart().Bind(0, at).Step());
      if (!more) break;
      ids.push_back(get.Integer(0));
    }
  }
  return ids;
}

absl::StatusOr<uint64_t> Vault::NewestVersionOf(uint64_t id) {
  ASSIGN_OR_RETURN(const std::vector<uint64_t> ids, AllVersions(id));
  return std::ranges::max(ids);
}

absl::Status Vault::CheckMayShow(uint64_t id) {
  ASSIGN_OR_RETURN(const Access access, AccessTo(id));
  if (access == Access::kHidden) return NoSuchRecord();
  ASSIGN_OR_RETURN(const Version version, Get(id));
  ASSIGN_OR_RETURN(const bool is_restoring, RecoveryNotes(*this).IsRestoring());
  if (!is_restoring && !version.undecided) return absl::OkStatus();
  return WithReason(absl::FailedPreconditionError(
                        is_restoring ? "this vault was restored, and has yet to be compared with the ledger: "
                                       "symbolon records waiting --send"
                                     : fmt::format("attestation {} was changed without this vault, and waits "
                                                   "for your decision: symbolon records waiting",
                                                   version.attestation.value_or(0))),
                    "needs_decision");
}

absl::StatusOr<uint64_t> Vault::KeepUntil(uint64_t id) {
  ASSIGN_OR_RETURN(const BatchRow batch, BatchOf(id));
  return batch.keep_until_ms;
}

absl::Status Vault::InsertRecords(std::span<const HeldRecord> records,
                                  std::span<const IndexedRecord> indexed) {
  if (records.empty()) return absl::OkStatus();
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
        .Add(key_.Seal(id, plain));
  }
  RETURN_IF_ERROR(database_->Insert("records", rows));
  // Most numbers of a batch are written alike, and need no row of their own.
  const Bytes signs = SeparatorsOf(records[0].number, records[0].AsRegistered());
  ASSIGN_OR_RETURN(Statement usual,
                   database_->Use("INSERT INTO separators VALUES (?, ?, ?) ON CONFLICT (first) DO UPDATE SET "
                                  "count = excluded.count, signs = excluded.signs"));
  RETURN_IF_ERROR(
      usual.Bind(0, indexed[0].id).Bind(1, uint64_t{records.size()}).Bind(2, ByteView(signs)).Run());
  Rows written{2};
  for (size_t i = 0; i < records.size(); ++i) {
    if (records[i].AsRegistered() == WithSeparators(records[i].number, signs)) continue;
    written.Add(indexed[i].id)
        .Add(key_.Seal(VaultKey::Sealed::kWrittenNumber, indexed[i].id, records[i].AsRegistered()));
  }
  return database_->Insert("written_numbers", written);
}

// What waits (office/waiting) is noted here, where the records of all programs pass.
absl::Status Vault::AddRecords(VaultBatch& batch) {
  ASSIGN_OR_RETURN(const RecordIndex::Hold hold, index_.HoldStill());
  RETURN_IF_ERROR(AddOwners(batch));
  std::vector<uint64_t> persons;
  std::vector<IndexedRecord> indexed;
  indexed.reserve(batch.records.size());
  for (size_t i = 0; i < batch.records.size(); ++i) {
    const HeldRecord& held = batch.records[i];
    indexed.push_back({batch.first + i, batch.keys.empty()
                                            ? KeysOf(held.record, held.number, true, held.office)
                                            : std::move(batch.keys[i])});
    if (const RecordKeys& keys = indexed.back().keys; keys.person && keys.not_before != UINT64_MAX)
      persons.push_back(*keys.person);
  }
  RETURN_IF_ERROR(index_.Expect(RecordIndex::kPerson, persons));
  RETURN_IF_ERROR(InsertRecords(batch.records, indexed));
  absl::flat_hash_map<uint64_t, uint64_t> first_of_person(batch.records.size());
  for (const auto& [id, keys] : indexed) {
    const HeldRecord& held = batch.records[id - batch.first];
    const uint64_t earlier = keys.person ? first_of_person.emplace(*keys.person, id).first->second : id;
    if (held.replaces) {
      RETURN_IF_ERROR(InheritSuspension(id, *held.replaces));
      RETURN_IF_ERROR(SetStanding(*held.replaces, Standing::kToReplace).status());
      continue;
    }
    ASSIGN_OR_RETURN(
        const std::optional<HeldRecord> twin,
        FindTwin(held.record, held.number, keys, earlier == id ? std::nullopt : std::optional(earlier),
                 Standing::kValid, /*as_actor=*/false));
    if (twin) RETURN_IF_ERROR(NoteTwins(*keys.number, *held.office, *twin));
  }
  batch.keys.clear();
  for (const char* const sql :
       {"DELETE FROM refused WHERE number IN (SELECT number FROM records WHERE id >= ? AND EXISTS (SELECT 1 "
        "FROM refused))",
        "INSERT INTO unprinted SELECT id FROM records WHERE id >= ?"}) {
    ASSIGN_OR_RETURN(Statement note, database_->Use(sql));
    RETURN_IF_ERROR(note.Bind(0, batch.first).Run());
  }
  return index_.Add(indexed);
}

// A line names all that its author has in the batch, and the old versions that these replace.
absl::Status Vault::LogBatch(const VaultBatch& batch) {
  struct Part {
    const Author* author;
    std::vector<uint64_t> ids{}, corrected{}, reissued{};
  };
  std::vector<Part> parts;
  for (size_t i = 0; i < batch.records.size(); ++i) {
    const HeldRecord& held = batch.records[i];
    const auto known = std::ranges::find(parts, held.author.get(), &Part::author);
    Part& part = known == parts.end() ? parts.emplace_back(Part{held.author.get()}) : *known;
    part.ids.push_back(batch.first + i);
    if (!held.replaces) continue;
    const absl::StatusOr<HeldRecord> before = Record(*held.replaces);
    (before.ok() && before->record.values == held.record.values ? part.reissued : part.corrected)
        .push_back(*held.replaces);
  }
  for (const auto& [author, all, corrected, reissued] : parts) {
    const OfficeLog::As as(*log_, author == nullptr ? log_->author() : *author);
    const IdRanges ids = IdRanges::Of(all);
    if (corrected.size() + reissued.size() < all.size()) RETURN_IF_ERROR(Log({Act::kPublish, ids}));
    if (!corrected.empty()) RETURN_IF_ERROR(Log({Act::kCorrect, IdRanges::Of(corrected), "", ids}));
    if (!reissued.empty()) RETURN_IF_ERROR(Log({Act::kReissue, IdRanges::Of(reissued), "", ids}));
  }
  return absl::OkStatus();
}

absl::Status Vault::Add(VaultBatch& batch, std::optional<uint64_t> instead_of) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  if (instead_of) RETURN_IF_ERROR(Remove(*instead_of));
  ASSIGN_OR_RETURN(batch.first, NextId());
  // A batch that is made anew nearly always gets its ids again. Then its line still holds.
  const bool is_logged = instead_of == batch.first;
  if (instead_of && !is_logged) RETURN_IF_ERROR(LogWithdrawal(*instead_of, batch.records.size()));
  {
    ASSIGN_OR_RETURN(Statement add,
                     database_->Use("INSERT INTO batches VALUES (?, ?, ?, ?, NULL, NULL, ?, ?, NULL)"));
    add.Bind(0, batch.first)
        .Bind(1, uint64_t{batch.records.size()})
        .Bind(2, batch.time_ms)
        .Bind(3, batch.keep_until_ms);
    RETURN_IF_ERROR(add.Bind(4, ByteView(batch.signed_batch)).Bind(5, ByteView(batch.body)).Run());
  }
  RETURN_IF_ERROR(AddRecords(batch));
  RETURN_IF_ERROR(LearnShapes(&batch));
  if (batch.to_suspend) RETURN_IF_ERROR(SetToSuspend(batch.first, true));
  if (!is_logged) RETURN_IF_ERROR(LogBatch(batch));
  return transaction.Commit();
}

absl::StatusOr<std::vector<uint64_t>> Vault::Pending() {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT first FROM batches WHERE receipt IS NULL ORDER BY first"));
  return get.Integers();
}

absl::StatusOr<VaultBatch> Vault::PendingBatch(uint64_t first) {
  VaultBatch batch;
  ASSIGN_OR_RETURN(
      Statement get,
      database_->Use("SELECT count, time, keep_until, signed, body FROM batches WHERE first = ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, first).Step());
  if (!found) return absl::NotFoundError(fmt::format("{} has no batch {}", file(), first));
  batch.first = first;
  batch.time_ms = get.Integer(1);
  batch.keep_until_ms = get.Integer(2);
  batch.signed_batch = Bytes(get.Blob(3));
  batch.body = Bytes(get.Blob(4));
  ASSIGN_OR_RETURN(batch.to_suspend, IsToSuspend(first));
  for (uint64_t i = 0; i < get.Integer(0); ++i) {
    ASSIGN_OR_RETURN(HeldRecord held, Record(first + i));
    batch.records.push_back(std::move(held));
  }
  return batch;
}

absl::Status Vault::Confirm(uint64_t first, ByteView receipt, uint64_t entry_index,
                            uint64_t first_attestation) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  {
    ASSIGN_OR_RETURN(
        Statement set,
        database_->Use(
            "UPDATE batches SET receipt = ?, entry = ?, attestation = ?, body = x'' WHERE first = ?"));
    RETURN_IF_ERROR(
        set.Bind(0, receipt).Bind(1, entry_index).Bind(2, first_attestation).Bind(3, first).Run());
  }
  RETURN_IF_ERROR(CountTransaction());
  return transaction.Commit();
}

absl::Status Vault::Forget(uint64_t first) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  ASSIGN_OR_RETURN(const VaultBatch batch, PendingBatch(first));
  RETURN_IF_ERROR(Remove(first));
  RETURN_IF_ERROR(LogWithdrawal(first, batch.records.size()));
  RETURN_IF_ERROR(transaction.Commit());
  return database_->PurgeDeleted();
}

// Other records will get these ids.
absl::Status Vault::LogWithdrawal(uint64_t first, uint64_t count) {
  const IdRanges ids = IdRanges::Span(first, count);
  RETURN_IF_ERROR(log_->DestroyTexts(ids));
  return Log({Act::kWithdraw, ids});
}

absl::Status Vault::Remove(uint64_t first) {
  ASSIGN_OR_RETURN(const VaultBatch batch, PendingBatch(first));
  std::vector<uint64_t> ids;
  for (size_t i = 0; i < batch.records.size(); ++i) {
    if (const std::optional<uint64_t> replaced = batch.records[i].replaces) {
      RETURN_IF_ERROR(SetStanding(*replaced, Standing::kValid).status());
    }
    RETURN_IF_ERROR(SetToSuspend(first + i, false));
    ids.push_back(first + i);
  }
  RETURN_IF_ERROR(Erase(ids));
  RETURN_IF_ERROR(Delete(first, ids.size()));
  ASSIGN_OR_RETURN(Statement remove, database_->Use("DELETE FROM batches WHERE first = ?"));
  return remove.Bind(0, first).Run();
}

absl::StatusOr<std::vector<DueChange>> Vault::List(uint64_t after, size_t most, bool only_valid) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_->Use("SELECT id FROM records WHERE id > ? AND +standing <= ? ORDER BY id LIMIT ?"));
  std::vector<DueChange> found;
  for (BatchRow batch; found.size() < most;) {
    get.Restart().Bind(0, after).Bind(
        1, static_cast<uint64_t>(only_valid ? Standing::kValid : Standing::kEnded));
    ASSIGN_OR_RETURN(const std::vector<uint64_t> ids,
                     get.Bind(2, std::min<uint64_t>(most - found.size(), INT64_MAX)).Integers());
    if (ids.empty()) break;
    ASSIGN_OR_RETURN(batch, BatchOf(ids.front()));
    ASSIGN_OR_RETURN(
        Statement next,
        database_->Use(
            "SELECT first, attestation FROM batches WHERE first > ? AND first <= ? ORDER BY first"));
    ASSIGN_OR_RETURN(bool more, next.Bind(0, batch.first).Bind(1, ids.back()).Step());
    for (const uint64_t id : ids) {
      while (more && next.Integer(0) <= id) {
        batch = {.first = next.Integer(0), .first_attestation = next.MaybeInteger(1)};
        ASSIGN_OR_RETURN(more, next.Step());
      }
      if (batch.first_attestation) found.push_back({id, *batch.first_attestation + id - batch.first, {}});
    }
    after = ids.back();
  }
  return found;
}

absl::StatusOr<std::vector<uint64_t>> Vault::PublishedBetween(uint64_t from_ms, uint64_t to_ms) {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT id FROM batches JOIN records ON id >= first AND id < first + count "
                                  "LEFT JOIN owners USING (id) WHERE time >= ?1 AND "
                                  "time < ?2 AND attestation IS NOT NULL AND +standing = 0 AND (office = ?3 "
                                  "OR ?3 = 0) ORDER BY id + 0"));
  return get.Bind(0, from_ms).Bind(1, to_ms).Bind(2, log_->actor().office).Integers();
}

absl::StatusOr<std::optional<AttestedBatch>> Vault::NextBatch(uint64_t after) {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT first, count, attestation FROM batches WHERE first > ? AND "
                                  "length(receipt) > 0 AND attestation + 0 < ? ORDER BY first LIMIT 1"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, after).Bind(1, kOfPredecessor).Step());
  if (!found) return std::nullopt;
  return AttestedBatch{get.Integer(0), static_cast<uint32_t>(get.Integer(1)), get.Integer(2)};
}

absl::StatusOr<Bytes> Vault::SignedBatchAt(uint64_t first) {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT signed FROM batches WHERE first = ?"));
  RETURN_IF_ERROR(get.Bind(0, first).Step().status());
  return Bytes(get.Blob(0));
}

absl::StatusOr<uint64_t> Vault::NextId() {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT first + count FROM batches ORDER BY first DESC LIMIT 1"));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  return found ? get.Integer(0) : 1;
}

absl::StatusOr<uint64_t> Vault::LastEntry() {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT coalesce(max(entry), 0) FROM batches"));
  RETURN_IF_ERROR(get.Step().status());
  return get.Integer(0);
}

absl::StatusOr<uint64_t> Vault::KnownSequence() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> known, settings().Number("sequence"));
  return known.value_or(0);
}

absl::Status Vault::CountTransaction() {
  ASSIGN_OR_RETURN(const uint64_t known, KnownSequence());
  return settings().Set("sequence", known + 1);
}

absl::StatusOr<uint64_t> Vault::CheckedEntry() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> checked, settings().Number("checked"));
  return checked ? *checked : LastEntry();  // earlier versions did not note it
}

absl::Status Vault::SetChecked(uint64_t sequence, uint64_t entry_index) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  RETURN_IF_ERROR(settings().Set("sequence", sequence));
  RETURN_IF_ERROR(settings().Set("checked", entry_index));
  return transaction.Commit();
}

absl::StatusOr<bool> Vault::KnowsBatchIn(uint64_t entry_index) {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT 1 FROM batches WHERE entry = ?"));
  return get.Bind(0, entry_index).Step();
}

absl::Status Vault::NoteAttributeIsRead(const identity::RecordType& type, std::string_view attribute) {
  ASSIGN_OR_RETURN(const uint64_t first, FirstIdWithAttribute(type, attribute));
  return settings().Set(fmt::format("reads {} {}", type.name, attribute), first);
}

absl::StatusOr<uint64_t> Vault::FirstIdWithAttribute(const identity::RecordType& type,
                                                     std::string_view attribute) {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> first,
                   settings().Number(fmt::format("reads {} {}", type.name, attribute)));
  return first ? *first : NextId();
}

absl::Status Vault::AddLost(ByteView signed_batch, uint32_t count, uint64_t entry_index,
                            uint64_t first_attestation, uint64_t time_ms) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  ASSIGN_OR_RETURN(const uint64_t first, NextId());
  RETURN_IF_ERROR(Log({Act::kRevoke, IdRanges::Span(first, count), "not in the vault"}));
  for (const uint64_t id : {first, first + count - 1}) RETURN_IF_ERROR(MarkListDue(id));
  {
    ASSIGN_OR_RETURN(Statement add,
                     database_->Use("INSERT INTO batches VALUES (?6, ?1, ?2, 0, ?3, ?4, ?5, x'', x'')"));
    add.Bind(0, uint64_t{count}).Bind(1, time_ms).Bind(2, entry_index).Bind(3, first_attestation);
    RETURN_IF_ERROR(add.Bind(4, signed_batch).Bind(5, first).Run());
  }
  return transaction.Commit();
}

}  // namespace symbolon::office
