#include "office/vault/vault.h"

#include <fmt/format.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <utility>

#include "base/secret.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "identity/canonical/number.h"
#include "identity/same_person.h"
#include "ledger/entries/batch.h"
#include "ledger/proofs/receipt.h"

namespace symbolon::office {
namespace {

// Records and batches hang together by ids: a batch has the ids from `first` on.
constexpr char kSchema[] = R"(
CREATE TABLE settings (name TEXT PRIMARY KEY, value BLOB NOT NULL) WITHOUT ROWID;
CREATE TABLE batches (first INTEGER PRIMARY KEY, count INTEGER NOT NULL, time INTEGER NOT NULL, keep_until INTEGER NOT NULL,
                      entry INTEGER, attestation INTEGER, signed BLOB NOT NULL, body BLOB NOT NULL, receipt BLOB);
CREATE TABLE records (id INTEGER PRIMARY KEY, number INTEGER NOT NULL, standing INTEGER NOT NULL, replaces INTEGER,
                      sealed BLOB);
CREATE INDEX numbers ON records (number);
CREATE INDEX replacements ON records (replaces) WHERE replaces IS NOT NULL;
CREATE INDEX due ON records (standing) WHERE standing IN (1, 2, 3);
CREATE TABLE words (word INTEGER, record INTEGER, PRIMARY KEY (word, record)) WITHOUT ROWID;
)";
constexpr uint64_t kVaultFormat = 1;

absl::StatusOr<bool> IsNew(Sqlite& database) {
  ASSIGN_OR_RETURN(Statement version, database.Use("PRAGMA user_version"));
  RETURN_IF_ERROR(version.Step().status());
  const uint64_t format = version.Integer(0);
  if (format <= kVaultFormat) return format == 0;
  return absl::FailedPreconditionError(database.file() +
                                       " was made by a newer version of this program: use that one");
}

absl::Status SetLock(Sqlite& database, ByteView locked) {
  ASSIGN_OR_RETURN(Statement set, database.Use("INSERT OR REPLACE INTO settings VALUES ('key', ?)"));
  return set.Bind(0, locked).Run();
}

absl::StatusOr<VaultKey> Make(Sqlite& database, const Opener& opener) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database));
  // Another program may have been faster.
  ASSIGN_OR_RETURN(const bool is_new, IsNew(database));
  if (is_new) {
    RETURN_IF_ERROR(database.Execute(kSchema));
    RETURN_IF_ERROR(database.Execute(fmt::format("PRAGMA user_version = {}", kVaultFormat)));
    ASSIGN_OR_RETURN(const Bytes locked, VaultKey::New().LockWithFile(opener.key_file));
    RETURN_IF_ERROR(SetLock(database, locked));
  }
  RETURN_IF_ERROR(transaction.Commit());
  ASSIGN_OR_RETURN(Statement get, database.Use("SELECT value FROM settings WHERE name = 'key'"));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  if (!found) return absl::DataLossError(database.file() + " has no key: restore a backup of it");
  return VaultKey::Unlock(get.Blob(0), opener);
}

}  // namespace

struct Vault::BatchRow {
  uint64_t first = 0;
  uint64_t time_ms = 0;
  std::optional<uint64_t> first_attestation;
  uint64_t keep_until_ms = 0;
};

absl::StatusOr<std::unique_ptr<Vault>> Vault::Open(const std::string& file, const Opener& opener,
                                                   bool create) {
  if (!create && !files::FileExists(file)) {
    return absl::NotFoundError(
        file +
        ": there is no vault. Was it lost? Then bring back a backup (symbolon records restore). "
        "A new office gets one with its first `symbolon publish`");
  }
  ASSIGN_OR_RETURN(std::unique_ptr<Sqlite> database, Sqlite::Open(file, create));
  ASSIGN_OR_RETURN(VaultKey key, Make(*database, opener));
  return std::unique_ptr<Vault>(new Vault(std::move(database), std::move(key)));
}

uint64_t Vault::ExactHash(const identity::RecordType& type, ByteView number) const {
  return key_.NumberHash(fmt::format("{}:{}", type.name, identity::WithoutZerosInFront(number)));
}

absl::StatusOr<std::vector<uint64_t>> Vault::Find(std::string_view words, size_t most) {
  const std::vector<Bytes> wanted = SearchWords(words);
  std::vector<uint64_t> found;
  if (wanted.empty()) return found;
  ASSIGN_OR_RETURN(Statement first,
                   database_->Use("SELECT record FROM words WHERE word = ? ORDER BY record DESC"));
  ASSIGN_OR_RETURN(Statement other,
                   database_->Use("SELECT EXISTS (SELECT 1 FROM words WHERE word = ? AND record = ?)"));
  first.Bind(0, key_.WordHash(wanted[0]));
  while (found.size() < most) {
    ASSIGN_OR_RETURN(const bool more, first.Step());
    if (!more) break;
    const uint64_t id = first.Integer(0);
    bool has_all = true;
    for (size_t i = 1; i < wanted.size() && has_all; ++i) {
      other.Restart().Bind(0, key_.WordHash(wanted[i])).Bind(1, id);
      RETURN_IF_ERROR(other.Step().status());
      has_all = other.Integer(0) != 0;
    }
    if (has_all) found.push_back(id);
  }
  return found;
}

absl::StatusOr<std::optional<uint64_t>> Vault::FindValid(std::string_view words) {
  constexpr size_t kMostVersions = 100;
  ASSIGN_OR_RETURN(const std::vector<uint64_t> found, Find(words, kMostVersions));
  const auto number = identity::NumberInParts(words);
  std::vector<uint64_t> valid, exact;  // 0012 and 12 may be two people
  for (const uint64_t id : found) {
    ASSIGN_OR_RETURN(const Version version, Get(id));
    if (version.standing != Standing::kValid) continue;
    valid.push_back(id);
    ASSIGN_OR_RETURN(const HeldRecord held, Record(id));
    if (number.ok() && held.number == *number) exact.push_back(id);
  }
  const std::vector<uint64_t>& meant = exact.empty() ? valid : exact;
  return meant.size() == 1 ? std::optional(meant[0]) : std::nullopt;
}

absl::StatusOr<std::vector<uint64_t>> Vault::WithNumber(const identity::RecordType& type, ByteView number) {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT id FROM records WHERE number = ? AND NOT EXISTS (SELECT 1 FROM "
                                  "records AS next WHERE next.replaces = records.id) ORDER BY id DESC"));
  get.Bind(0, ExactHash(type, number));
  std::vector<uint64_t> found;
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return found;
    found.push_back(get.Integer(0));
  }
}

absl::StatusOr<std::optional<uint64_t>> Vault::Newest(const identity::RecordType& type, ByteView number) {
  ASSIGN_OR_RETURN(const std::vector<uint64_t> found, WithNumber(type, number));
  if (found.empty()) return std::nullopt;
  for (const uint64_t id : found) {
    if (found.size() == 1) break;
    const absl::StatusOr<HeldRecord> held = Record(id);
    if (held.ok() && held->number == number) return id;
  }
  return found[0];
}

absl::StatusOr<std::optional<Bytes>> Vault::SamePerson(const identity::Record& record, ByteView number) {
  Bytes mark = identity::PersonMark(record);
  if (mark.empty()) return std::nullopt;
  const WipeOnExit wipe(mark);
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT record FROM words JOIN records ON id = record "
                                                 "WHERE word = ? AND standing = 0"));
  get.Bind(0, key_.WordHash(mark));
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return std::nullopt;
    ASSIGN_OR_RETURN(HeldRecord other, Record(get.Integer(0)));
    if (other.number != number && identity::PersonMark(other.record) == mark) return std::move(other.number);
  }
}

absl::StatusOr<std::optional<uint64_t>> Vault::ByAttestation(uint64_t attestation) {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT id FROM batches JOIN records ON id = first + ?1 - attestation "
                                  "WHERE ?1 >= attestation AND ?1 < attestation + count"));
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
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT standing, sealed IS NULL, replaces FROM records WHERE id = ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  if (!found) return absl::NotFoundError(fmt::format("{} has no record {}", file(), id));
  ASSIGN_OR_RETURN(const BatchRow batch, BatchOf(id));
  Version version{
      id, static_cast<Standing>(get.Integer(0)), get.Integer(1) != 0, get.MaybeInteger(2), {}, batch.time_ms};
  if (batch.first_attestation) version.attestation = *batch.first_attestation + id - batch.first;
  return version;
}

absl::StatusOr<HeldRecord> Vault::Record(uint64_t id) {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT sealed, replaces, standing FROM records WHERE id = ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  if (!found || get.Blob(0).empty()) return absl::NotFoundError("this record was erased");
  ASSIGN_OR_RETURN(Bytes plain, key_.Unseal(id, get.Blob(0)));
  const WipeOnExit wipe(plain);
  ASSIGN_OR_RETURN(HeldRecord held, DecodeHeldRecord(plain));
  held.replaces = get.MaybeInteger(1);
  held.standing = static_cast<Standing>(get.Integer(2));
  return held;
}

absl::StatusOr<identity::Credential> Vault::Credential(uint64_t id) {
  ASSIGN_OR_RETURN(HeldRecord held, Record(id));
  ASSIGN_OR_RETURN(const BatchRow row, BatchOf(id));
  if (!row.first_attestation) {
    return absl::FailedPreconditionError(
        "this record is still on its way to the ledger: run `symbolon publish` again");
  }
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT receipt FROM batches WHERE first = ?"));
  RETURN_IF_ERROR(get.Bind(0, row.first).Step().status());
  ASSIGN_OR_RETURN(const ledger::Receipt receipt, ledger::DecodeReceipt(get.Blob(0)));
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

absl::StatusOr<uint64_t> Vault::KeepUntil(uint64_t id) {
  ASSIGN_OR_RETURN(const BatchRow batch, BatchOf(id));
  return batch.keep_until_ms;
}

absl::Status Vault::AddRecord(uint64_t id, const HeldRecord& held) {
  Bytes plain = EncodeHeldRecord(held);
  const WipeOnExit wipe(plain);
  const Bytes sealed = key_.Seal(id, plain);
  ASSIGN_OR_RETURN(Statement add, database_->Use("INSERT INTO records VALUES (?, ?, 0, ?, ?)"));
  add.Bind(0, id).Bind(1, ExactHash(*held.record.type, held.number));
  RETURN_IF_ERROR(add.Bind(2, held.replaces).Bind(3, ByteView(sealed)).Run());
  ASSIGN_OR_RETURN(Statement add_word, database_->Use("INSERT INTO words VALUES (?, ?)"));
  for (const Bytes& word : SearchWords(held.record, held.number)) {
    RETURN_IF_ERROR(add_word.Restart().Bind(0, key_.WordHash(word)).Bind(1, id).Run());
  }
  if (!held.replaces) return absl::OkStatus();
  return Decide(*held.replaces, Standing::kToReplace);
}

absl::Status Vault::Add(VaultBatch& batch, std::optional<uint64_t> instead_of) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  if (instead_of) RETURN_IF_ERROR(Remove(*instead_of));
  ASSIGN_OR_RETURN(batch.first, NextId());
  {
    ASSIGN_OR_RETURN(Statement add,
                     database_->Use("INSERT INTO batches VALUES (?, ?, ?, ?, NULL, NULL, ?, ?, NULL)"));
    add.Bind(0, batch.first)
        .Bind(1, uint64_t{batch.records.size()})
        .Bind(2, batch.time_ms)
        .Bind(3, batch.keep_until_ms);
    RETURN_IF_ERROR(add.Bind(4, ByteView(batch.signed_batch)).Bind(5, ByteView(batch.body)).Run());
  }
  for (size_t i = 0; i < batch.records.size(); ++i)
    RETURN_IF_ERROR(AddRecord(batch.first + i, batch.records[i]));
  RETURN_IF_ERROR(SetToSuspend(batch.first, batch.to_suspend));
  return transaction.Commit();
}

absl::StatusOr<std::vector<uint64_t>> Vault::Pending() {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT first FROM batches WHERE receipt IS NULL ORDER BY first"));
  std::vector<uint64_t> found;
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return found;
    found.push_back(get.Integer(0));
  }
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
  RETURN_IF_ERROR(Remove(first));
  RETURN_IF_ERROR(transaction.Commit());
  return EmptyLog();
}

absl::Status Vault::Remove(uint64_t first) {
  ASSIGN_OR_RETURN(const VaultBatch batch, PendingBatch(first));
  for (size_t i = 0; i < batch.records.size(); ++i) {
    if (batch.records[i].replaces) RETURN_IF_ERROR(Decide(*batch.records[i].replaces, Standing::kValid));
    RETURN_IF_ERROR(Erase(first + i));
    ASSIGN_OR_RETURN(Statement remove, database_->Use("DELETE FROM records WHERE id = ?"));
    RETURN_IF_ERROR(remove.Bind(0, first + i).Run());
  }
  RETURN_IF_ERROR(SetToSuspend(first, false));
  ASSIGN_OR_RETURN(Statement remove, database_->Use("DELETE FROM batches WHERE first = ?"));
  return remove.Bind(0, first).Run();
}

absl::Status Vault::Erase(uint64_t id) {
  {
    const absl::StatusOr<HeldRecord> held = Record(id);
    if (absl::IsNotFound(held.status())) return absl::OkStatus();  // it was erased before
    RETURN_IF_ERROR(held.status());
    ASSIGN_OR_RETURN(Statement remove, database_->Use("DELETE FROM words WHERE word = ? AND record = ?"));
    for (const Bytes& word : SearchWords(held->record, held->number)) {
      RETURN_IF_ERROR(remove.Restart().Bind(0, key_.WordHash(word)).Bind(1, id).Run());
    }
  }
  ASSIGN_OR_RETURN(Statement erase, database_->Use("UPDATE records SET sealed = NULL WHERE id = ?"));
  return erase.Bind(0, id).Run();
}

// SQLite's write-ahead log would keep what was erased until it is overwritten. Another program that reads at this moment may
// prevent it; then the next erasure does it.
absl::Status Vault::EmptyLog() {
  return database_->Execute("PRAGMA wal_checkpoint(TRUNCATE)");
}

absl::Status Vault::Decide(uint64_t id, Standing standing) {
  // What has ended stays ended, and who wants a record erased wants nothing less.
  ASSIGN_OR_RETURN(Statement set,
                   database_->Use("UPDATE records SET standing = ? WHERE id = ? AND standing < 3"));
  return set.Bind(0, static_cast<uint64_t>(standing)).Bind(1, id).Run();
}

absl::Status Vault::Drop(uint64_t id) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  RETURN_IF_ERROR(Erase(id));
  {
    ASSIGN_OR_RETURN(Statement remove, database_->Use("DELETE FROM records WHERE id = ?"));
    RETURN_IF_ERROR(remove.Bind(0, id).Run());
  }
  return transaction.Commit();
}

absl::Status Vault::EraseEnded(uint64_t id) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  RETURN_IF_ERROR(Erase(id));
  RETURN_IF_ERROR(transaction.Commit());
  return EmptyLog();
}

absl::StatusOr<std::vector<DueChange>> Vault::Due(size_t most) {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT old.id, old.standing, new.id FROM records AS old "
                                                 "LEFT JOIN records AS new ON new.replaces = old.id "
                                                 "WHERE old.standing IN (1, 2, 3) ORDER BY old.id"));
  std::vector<DueChange> due;
  while (due.size() < most) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) break;
    DueChange change{get.Integer(0), 0, {}};
    ASSIGN_OR_RETURN(const Version version, Get(change.id));
    if (!version.attestation) continue;  // on its way
    change.attestation = *version.attestation;
    if (version.standing == Standing::kToReplace) {
      ASSIGN_OR_RETURN(const Version next, Get(get.Integer(2)));
      if (!next.attestation) continue;
      change.successor = next.attestation;
    }
    due.push_back(change);
  }
  return due;
}

absl::StatusOr<std::vector<DueChange>> Vault::List(uint64_t after, size_t most, bool only_valid) {
  const char* const sql = only_valid ? "SELECT id FROM records WHERE id > ? AND standing = 0 ORDER BY id"
                                     : "SELECT id FROM records WHERE id > ? ORDER BY id";
  ASSIGN_OR_RETURN(Statement get, database_->Use(sql));
  get.Bind(0, after);
  std::vector<DueChange> found;
  while (found.size() < most) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) break;
    ASSIGN_OR_RETURN(const Version version, Get(get.Integer(0)));
    if (version.attestation) found.push_back({version.id, *version.attestation, {}});
  }
  return found;
}

absl::StatusOr<std::optional<AttestedBatch>> Vault::NextBatch(uint64_t after) {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT first, count, attestation FROM batches WHERE first > ? AND "
                                  "length(receipt) > 0 ORDER BY first LIMIT 1"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, after).Step());
  if (!found) return std::nullopt;
  return AttestedBatch{get.Integer(0), static_cast<uint32_t>(get.Integer(1)), get.Integer(2)};
}

absl::StatusOr<uint64_t> Vault::NextId() {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT coalesce(max(first + count), 1) FROM batches"));
  RETURN_IF_ERROR(get.Step().status());
  return get.Integer(0);
}

absl::Status Vault::SetDone(const std::vector<DueChange>& changes) {
  bool erased = false;
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  for (const DueChange& change : changes) {
    ASSIGN_OR_RETURN(const Version version, Get(change.id));
    // The next version has all that is still needed of a record that was replaced.
    if (version.standing == Standing::kToErase || version.standing == Standing::kToReplace) {
      RETURN_IF_ERROR(Erase(change.id));
      erased = true;
    }
    ASSIGN_OR_RETURN(Statement end, database_->Use("UPDATE records SET standing = 4 WHERE id = ?"));
    RETURN_IF_ERROR(end.Bind(0, change.id).Run());
  }
  RETURN_IF_ERROR(transaction.Commit());
  return erased ? EmptyLog() : absl::OkStatus();
}

absl::StatusOr<uint64_t> Vault::EraseExpired(uint64_t now_ms) {
  std::vector<uint64_t> expired;
  {
    ASSIGN_OR_RETURN(
        Statement get,
        database_->Use("SELECT id FROM batches JOIN records ON id >= first AND id < first + count "
                       "WHERE keep_until <= ? AND receipt IS NOT NULL AND sealed IS NOT NULL"));
    get.Bind(0, now_ms);
    while (true) {
      ASSIGN_OR_RETURN(const bool more, get.Step());
      if (!more) break;
      expired.push_back(get.Integer(0));
    }
  }
  if (expired.empty()) return 0;
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  for (const uint64_t id : expired) RETURN_IF_ERROR(Erase(id));
  RETURN_IF_ERROR(transaction.Commit());
  RETURN_IF_ERROR(EmptyLog());
  return expired.size();
}

absl::StatusOr<uint64_t> Vault::LastEntry() {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT coalesce(max(entry), 0) FROM batches"));
  RETURN_IF_ERROR(get.Step().status());
  return get.Integer(0);
}

absl::StatusOr<uint64_t> Vault::KnownSequence() {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT value FROM settings WHERE name = 'sequence'"));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  return found ? get.Integer(0) : 0;
}

absl::Status Vault::SetKnownSequence(uint64_t sequence) {
  ASSIGN_OR_RETURN(Statement set, database_->Use("INSERT OR REPLACE INTO settings VALUES ('sequence', ?)"));
  return set.Bind(0, sequence).Run();
}

absl::Status Vault::CountTransaction() {
  ASSIGN_OR_RETURN(const uint64_t known, KnownSequence());
  return SetKnownSequence(known + 1);
}

absl::StatusOr<uint64_t> Vault::CheckedEntry() {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT value FROM settings WHERE name = 'checked'"));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  return found ? get.Integer(0) : LastEntry();  // earlier versions did not note it
}

absl::Status Vault::SetChecked(uint64_t sequence, uint64_t entry_index) {
  RETURN_IF_ERROR(SetKnownSequence(sequence));
  ASSIGN_OR_RETURN(Statement set, database_->Use("INSERT OR REPLACE INTO settings VALUES ('checked', ?)"));
  return set.Bind(0, entry_index).Run();
}

absl::StatusOr<bool> Vault::KnowsBatchIn(uint64_t entry_index) {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT 1 FROM batches WHERE entry = ?"));
  return get.Bind(0, entry_index).Step();
}

absl::StatusOr<bool> Vault::IsSuspended(uint64_t attestation) {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT 1 FROM settings WHERE name = 'suspended ' || ?"));
  return get.Bind(0, attestation).Step();
}

absl::Status Vault::SetSuspended(uint64_t attestation, bool suspended) {
  ASSIGN_OR_RETURN(
      Statement set,
      database_->Use(suspended ? "INSERT OR REPLACE INTO settings VALUES ('suspended ' || ?, x'')"
                               : "DELETE FROM settings WHERE name = 'suspended ' || ?"));
  return set.Bind(0, attestation).Run();
}

uint64_t Vault::RevokedHash(const identity::RecordType& type, ByteView number) const {
  return key_.NumberHash(fmt::format("revoked {}:{}", type.name, number));
}

absl::StatusOr<InRegister> Vault::StandingInRegister(const identity::RecordType& type, ByteView number) {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT value FROM settings WHERE name = 'revoked ' || ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, RevokedHash(type, number)).Step());
  return found ? static_cast<InRegister>(get.Integer(0)) : InRegister::kValid;
}

absl::Status Vault::SetStandingInRegister(const identity::RecordType& type, ByteView number,
                                          InRegister standing) {
  const bool valid = standing == InRegister::kValid;
  ASSIGN_OR_RETURN(Statement set,
                   database_->Use(valid ? "DELETE FROM settings WHERE name = 'revoked ' || ?"
                                        : "INSERT OR REPLACE INTO settings VALUES ('revoked ' || ?, ?)"));
  if (!valid) set.Bind(1, static_cast<uint64_t>(standing));
  return set.Bind(0, RevokedHash(type, number)).Run();
}

absl::Status Vault::NoteAttributeIsRead(const identity::RecordType& type, std::string_view attribute) {
  ASSIGN_OR_RETURN(const uint64_t next, NextId());
  ASSIGN_OR_RETURN(Statement set,
                   database_->Use("INSERT OR IGNORE INTO settings VALUES ('reads ' || ? || ' ' || ?, ?)"));
  return set.Bind(0, type.name).Bind(1, attribute).Bind(2, next).Run();
}

absl::StatusOr<uint64_t> Vault::FirstIdWithAttribute(const identity::RecordType& type,
                                                     std::string_view attribute) {
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT value FROM settings WHERE name = 'reads ' || ? || ' ' || ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, type.name).Bind(1, attribute).Step());
  if (found) return get.Integer(0);
  return NextId();
}

absl::Status Vault::AddLost(ByteView signed_batch, uint32_t count, uint64_t entry_index,
                            uint64_t first_attestation, uint64_t time_ms) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  {
    ASSIGN_OR_RETURN(Statement add,
                     database_->Use("INSERT INTO batches SELECT coalesce(max(first + count), 1), ?, ?, "
                                    "0, ?, ?, ?, x'', x'' FROM batches"));
    add.Bind(0, uint64_t{count}).Bind(1, time_ms).Bind(2, entry_index).Bind(3, first_attestation);
    RETURN_IF_ERROR(add.Bind(4, signed_batch).Run());
  }
  return transaction.Commit();
}

absl::Status Vault::BackUp(const std::string& file, ByteView passphrase) {
  if (files::FileExists(file)) return absl::AlreadyExistsError(file + " exists: name another file");
  ASSIGN_OR_RETURN(const Bytes locked, key_.LockWithPassphrase(passphrase));
  const std::string unfinished = file + ".unfinished";
  RETURN_IF_ERROR(files::WriteFileAtomically(unfinished, "", 0600));  // nobody else may read what comes
  std::string quoted = unfinished;
  for (size_t i = 0; (i = quoted.find('\'', i)) != std::string::npos; i += 2) quoted.insert(i, 1, '\'');
  RETURN_IF_ERROR(database_->Execute(fmt::format("VACUUM INTO '{}'", quoted)));
  {
    ASSIGN_OR_RETURN(const std::unique_ptr<Sqlite> copy, Sqlite::Open(unfinished, false));
    RETURN_IF_ERROR(SetLock(*copy, locked));
    RETURN_IF_ERROR(copy->Execute("PRAGMA journal_mode = DELETE"));  // one file, with all in it
  }
  if (std::rename(unfinished.c_str(), file.c_str()) != 0)
    return files::ErrnoStatus(errno, "renaming", unfinished);
  return files::SyncDirectory(std::filesystem::absolute(file).parent_path().string());
}

absl::Status Vault::ChangeLock(ByteView passphrase, const std::string& key_file) {
  ASSIGN_OR_RETURN(const Bytes locked,
                   passphrase.empty() ? key_.LockWithFile(key_file) : key_.LockWithPassphrase(passphrase));
  RETURN_IF_ERROR(SetLock(*database_, locked));
  return EmptyLog();
}

}  // namespace symbolon::office
