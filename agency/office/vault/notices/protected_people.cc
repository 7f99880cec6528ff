#include "office/vault/notices/protected_people.h"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <set>

#include "base/status_macros.h"
#include "office/rules/flight.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/upgrade_progress.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/records/recovery_notes.h"

namespace symbolon::office {
namespace {

constexpr char kProtectedBelow[] = "protected below";
constexpr char kAnyProtected[] = "SELECT 1 FROM protected_people LIMIT 1";

std::set<uint64_t> WideHashes(const VaultKey& key, const std::vector<NamedPerson>& people) {
  std::set<uint64_t> hashes;
  for (const NamedPerson& person : people) {
    // The prefix keeps these hashes from being linked to those of a record.
    for (const Bytes& one : WideKeys(person)) hashes.insert(key.WordHash("protected " + one));
  }
  return hashes;
}

std::string AdditionPrefix(VaultWithRecords& vault) {
  return fmt::format("protected {} ", RecoveryNotes(vault).NumbersMark());
}

// One damaged record must not keep the vault from opening.
absl::StatusOr<std::vector<std::optional<HeldRecord>>> UndamagedRecords(VaultWithRecords& vault,
                                                                        RecordId first, uint64_t count) {
  auto all = vault.records().RecordsOf(first, count);
  if (!absl::IsDataLoss(all.status())) return all;
  all.emplace(count);
  for (uint64_t i = 0; i < count; ++i) {
    if (auto held = vault.records().Record(first + i); held.ok()) (*all)[i] = *std::move(held);
  }
  return all;
}

bool IdentityHasWord(const identity::Record& kept, const std::string& word) {
  const std::vector<Bytes> own = SearchWords(kept, kept.values[kept.type->key_slot].value_or(""));
  const std::vector<Bytes> parts = SearchWords(word);
  const auto is_own = [&](const Bytes& part) { return std::ranges::count(own, part) > 0; };
  return !parts.empty() && (word == kept.Get("birth_date") || std::ranges::all_of(parts, is_own));
}

}  // namespace

ProtectedPeople::ProtectedPeople(VaultWithRecords& vault)
    : vault_(vault), database_(vault.storage().database()) {}

uint64_t ProtectedPeople::MarkOf(const identity::Record& kept) const {
  Bytes plain = EncodeRecordWithSecret(kept, "", {});
  const WipeOnExit wipe(plain);
  return vault_.key().NumberHash(plain);
}

absl::StatusOr<identity::Record> ProtectedPeople::Get(uint64_t mark) {
  ASSIGN_OR_RETURN(Statement get,
                   database_.UseWith("SELECT sealed FROM protected_people WHERE mark = ?", mark));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  auto plain = found ? vault_.key().Unseal(VaultKey::Sealed::kProtected, mark, get.Blob(0)) : std::nullopt;
  if (!plain)
    return absl::DataLossError("a protected identity was damaged or changed: restore a backup of the vault");
  const WipeOnExit wipe(*plain);
  ASSIGN_OR_RETURN(HeldRecord held, DecodeHeldRecord(*plain));
  return std::move(held.record);
}

absl::StatusOr<std::vector<RecordId>> ProtectedPeople::VersionsWith(uint64_t mark) {
  return database_.Integers<RecordId>("SELECT id FROM protected_versions WHERE mark = ?", mark);
}

// Returns whether the identity is new.
absl::StatusOr<bool> ProtectedPeople::Store(const Seen& seen, Rows& keys) {
  const identity::Record kept = OnlyIdentities(*seen.record);
  const uint64_t mark = MarkOf(kept);
  if (seen.version != kNoRecord)
    RETURN_IF_ERROR(database_.Run("INSERT INTO protected_versions VALUES (?, ?) ON CONFLICT DO NOTHING",
                                  seen.version, mark));
  Bytes plain = EncodeRecordWithSecret(kept, "", {});
  const WipeOnExit wipe(plain);
  ASSIGN_OR_RETURN(
      const bool is_new,
      database_.HasRow("INSERT INTO protected_people VALUES (?, ?) ON CONFLICT DO NOTHING RETURNING mark",
                       mark, vault_.key().Seal(VaultKey::Sealed::kProtected, mark, plain)));
  if (!is_new) return false;
  for (const uint64_t hash : WideHashes(vault_.key(), ProtectedBy(kept))) keys.Add(hash).Add(mark);
  return true;
}

absl::Status ProtectedPeople::Add(std::vector<Seen> all) {
  std::erase_if(
      all, [](const Seen& one) { return one.record == nullptr || RefugeesNamedIn(*one.record).empty(); });
  return all.empty() ? absl::OkStatus() : StoreAll(all);
}

// After a restore, the ledger shows that protection statuses are missing. For all other signs, a random mark that is both in
// the vault and in the file beside it does that.
absl::Status ProtectedPeople::StoreAll(const std::vector<Seen>& all) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  Rows keys{2};
  bool needs_mark = false;
  for (const Seen& one : all) {
    ASSIGN_OR_RETURN(const bool is_new, Store(one, keys));
    needs_mark |= is_new && (one.version == kNoRecord || one.record->type->name != "protection_status");
  }
  RETURN_IF_ERROR(database_.Insert("protected_keys", keys));
  ASSIGN_OR_RETURN(const bool is_upgrade, Settings(database_).Has(kUpgradeDue));
  if (needs_mark && !is_upgrade) {
    const std::string addition = AdditionPrefix(vault_) + fmt::to_string(randombytes_random());
    RETURN_IF_ERROR(Settings(database_).Set(addition, ""));
    RETURN_IF_ERROR(AddErasures({addition}, vault_.erasures_file()));
  }
  return transaction.Commit();
}

absl::Status ProtectedPeople::AddBatch(const VaultBatch& batch) {
  std::vector<Seen> all(batch.records.size());
  for (size_t i = 0; i < all.size(); ++i) all[i] = {&batch.records[i].record, batch.first + i};
  RETURN_IF_ERROR(Add(all));
  const bool replaces =
      std::ranges::any_of(batch.records, [](const HeldRecord& one) { return one.replaces.has_value(); });
  ASSIGN_OR_RETURN(const bool matters, replaces ? database_.HasRow(kAnyProtected) : false);
  for (size_t i = 0; matters && i < all.size(); ++i) {
    if (batch.records[i].replaces) RETURN_IF_ERROR(KeepLink(*batch.records[i].replaces, all[i]));
  }
  return absl::OkStatus();
}

absl::Status ProtectedPeople::KeepLinksOf(const std::vector<RecordId>& ids) {
  ASSIGN_OR_RETURN(const bool matters, database_.HasRow(kAnyProtected));
  for (size_t i = 0; matters && i < ids.size(); ++i) RETURN_IF_ERROR(KeepLink(ids[i], {}));
  return absl::OkStatus();
}

// The version is about to be destroyed, and may be all that links its subject to somebody who has fled.
absl::Status ProtectedPeople::KeepLink(RecordId id, const Seen& next) {
  const absl::StatusOr<HeldRecord> old = vault_.records().Record(id);
  if (!old.ok()) return absl::IsNotFound(old.status()) ? absl::OkStatus() : old.status();
  std::vector<Seen> versions = {{&old->record, id}};
  if (next.record != nullptr) {
    if (NameSamePeople(old->record, *next.record)) return absl::OkStatus();
    versions.push_back(next);
  }
  for (const NamedPerson& person : PeopleNamedIn(old->record)) {
    ASSIGN_OR_RETURN(const bool is_protected, Has(person));
    if (is_protected) return StoreAll(versions);
  }
  return absl::OkStatus();
}

absl::StatusOr<std::vector<identity::Record>> ProtectedPeople::Matching(const NamedPerson& person) {
  ASSIGN_OR_RETURN(const Transaction reading, Transaction::BeginReading(database_));
  std::set<uint64_t> marks;
  for (const uint64_t hash : WideHashes(vault_.key(), {person})) {
    ASSIGN_OR_RETURN(const auto some,
                     database_.Integers("SELECT mark FROM protected_keys WHERE hash = ?", hash));
    marks.insert(some.begin(), some.end());
  }
  std::vector<identity::Record> found;
  for (const uint64_t mark : marks) {
    ASSIGN_OR_RETURN(identity::Record kept, Get(mark));
    if (std::ranges::any_of(ProtectedBy(kept),
                            [&](const NamedPerson& one) { return MayBeProtectedPerson(person, one); }))
      found.push_back(std::move(kept));
  }
  return found;
}

// The identities of earlier releases lack the states of birth and of former residence.
absl::StatusOr<std::vector<identity::Record>> ProtectedPeople::RecordsOf(const NamedPerson& person) {
  ASSIGN_OR_RETURN(const std::vector<identity::Record> identities, Matching(person));
  std::vector<identity::Record> all = identities;
  for (const identity::Record& kept : identities) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, VersionsWith(MarkOf(kept)));
    for (const RecordId id : versions) {
      absl::StatusOr<HeldRecord> held = vault_.records().Record(id);
      if (absl::IsNotFound(held.status())) continue;  // It has expired.
      RETURN_IF_ERROR(held.status());
      all.push_back(std::move(held->record));
    }
  }
  return all;
}

absl::StatusOr<bool> ProtectedPeople::Has(const NamedPerson& person) {
  ASSIGN_OR_RETURN(const std::vector<identity::Record> found, Matching(person));
  return !found.empty();
}

absl::StatusOr<bool> ProtectedPeople::HasAny() {
  return database_.HasRow(kAnyProtected);
}

absl::Status ProtectedPeople::Erase(const identity::Record& kept) {
  const uint64_t mark = MarkOf(kept);
  for (const uint64_t hash : WideHashes(vault_.key(), ProtectedBy(kept)))
    RETURN_IF_ERROR(database_.Run("DELETE FROM protected_keys WHERE hash = ? AND mark = ?", hash, mark));
  RETURN_IF_ERROR(database_.Run("DELETE FROM protected_versions WHERE mark = ?", mark));
  return database_.Run("DELETE FROM protected_people WHERE mark = ?", mark);
}

// A row that was refused before it was published may have said a little less, or something else.
absl::Status ProtectedPeople::EraseUnlinkedLike(const identity::Record& erased) {
  const NamedPerson person = ProtectedBy(erased).at(0);
  ASSIGN_OR_RETURN(std::vector<identity::Record> alike, Matching(person));
  std::erase_if(alike, [&](const identity::Record& one) {
    return one.type != erased.type || one.values[one.type->key_slot] != erased.values[one.type->key_slot] ||
           ComparePeople(person, ProtectedBy(one).at(0)) < Likeness::kPossible;
  });
  alike.push_back(erased);
  for (const identity::Record& one : alike) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> others, VersionsWith(MarkOf(one)));
    if (others.empty()) RETURN_IF_ERROR(Erase(one));
  }
  return absl::OkStatus();
}

absl::Status ProtectedPeople::EraseWith(const std::vector<RecordId>& records) {
  for (const RecordId record : records) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(record));
    for (const RecordId id : versions) {
      ASSIGN_OR_RETURN(const auto mark,
                       database_.Integer("DELETE FROM protected_versions WHERE id = ? RETURNING mark", id));
      if (!mark) continue;
      ASSIGN_OR_RETURN(const identity::Record kept, Get(*mark));
      RETURN_IF_ERROR(EraseUnlinkedLike(kept));
    }
  }
  return absl::OkStatus();
}

absl::StatusOr<std::vector<identity::Record>> ProtectedPeople::WithoutRecord(
    const std::vector<std::string>& words) {
  ASSIGN_OR_RETURN(
      const auto marks,
      database_.Integers("SELECT mark FROM protected_people EXCEPT SELECT mark FROM protected_versions "
                         "JOIN records USING (id) WHERE sealed IS NOT NULL"));
  std::vector<identity::Record> found;
  for (const uint64_t mark : marks) {
    ASSIGN_OR_RETURN(identity::Record kept, Get(mark));
    if (std::ranges::all_of(words, [&](const std::string& word) { return IdentityHasWord(kept, word); }))
      found.push_back(std::move(kept));
  }
  return found;
}

absl::StatusOr<std::vector<std::string>> ProtectedPeople::LostAdditions() {
  ASSIGN_OR_RETURN(const std::set<std::string> lines, RecoveryNotes(vault_).Erasures());
  ASSIGN_OR_RETURN(const auto own, Settings(database_).Numbers("protected"));
  std::set<std::string> known;
  for (const auto& [rest, nothing] : own) known.insert("protected " + rest);
  std::vector<std::string> lost;
  std::ranges::copy_if(lines, std::back_inserter(lost),
                       [&, prefix = AdditionPrefix(vault_)](const std::string& line) {
                         return line.starts_with(prefix) && !known.contains(line);
                       });
  return lost;
}

absl::Status ProtectedPeople::NoteAdditionsAreBack() {
  ASSIGN_OR_RETURN(const std::vector<std::string> lost, LostAdditions());
  for (const std::string& addition : lost) RETURN_IF_ERROR(Settings(database_).Set(addition, ""));
  return absl::OkStatus();
}

absl::Status ProtectedPeople::CatchUp(UpgradeProgress& progress) {
  constexpr uint64_t kAtOnce = 4096;
  ASSIGN_OR_RETURN(const std::optional<uint64_t> below, Settings(database_).Number(kProtectedBelow));
  ASSIGN_OR_RETURN(const RecordId end, vault_.records().NextId());
  // The last step is repeated next time, because the ids of a pending batch may go to other records.
  for (RecordId first(below.value_or(1)); first < end; first += kAtOnce) {
    progress.Advance(first - kFirstRecord);
    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
    ASSIGN_OR_RETURN(const auto records, UndamagedRecords(vault_, first, kAtOnce));
    std::vector<Seen> seen;
    for (size_t i = 0; i < records.size(); ++i) {
      if (records[i]) seen.push_back({&records[i]->record, first + i});
    }
    RETURN_IF_ERROR(Add(std::move(seen)));
    RETURN_IF_ERROR(Settings(database_).Set(kProtectedBelow, first.value()));
    RETURN_IF_ERROR(transaction.Commit());
  }
  RecoveryNotes notes(vault_);
  ASSIGN_OR_RETURN(const std::set<std::string> erasures, notes.Erasures());
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(const auto destroyed,
                   database_.Integers<RecordId>(
                       "SELECT id FROM protected_versions JOIN records USING (id) WHERE sealed IS NULL"));
  for (const RecordId id : destroyed) {
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
    if (version.attestation && erasures.contains(notes.ErasureMark(*version.attestation)))
      RETURN_IF_ERROR(EraseWith({id}));
  }
  return transaction.Commit();
}

absl::Status ProtectedPeople::TakeOver(VaultWithRecords& source, uint64_t offset) {
  ProtectedPeople other(source);
  ASSIGN_OR_RETURN(const auto marks, other.database_.Integers("SELECT mark FROM protected_people"));
  for (const uint64_t mark : marks) {
    ASSIGN_OR_RETURN(const identity::Record kept, other.Get(mark));
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, other.VersionsWith(mark));
    Rows keys{2};
    RETURN_IF_ERROR(Store({&kept}, keys).status());
    for (const RecordId id : versions) RETURN_IF_ERROR(Store({&kept, id + offset}, keys).status());
    RETURN_IF_ERROR(database_.Insert("protected_keys", keys));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
