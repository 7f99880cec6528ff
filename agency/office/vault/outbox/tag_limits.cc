#include "office/vault/outbox/tag_limits.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "identity/canonical/number.h"
#include "ledger/entries/batch.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/search/people_index.h"

namespace symbolon::office {
namespace {

constexpr char kLiftLimit[] = "UPDATE tag_limits SET scope = 0, is_due = 1 WHERE id = ? AND scope IN (2, 3)";

// The note goes by the number, because it is older than the record, and must outlast corrections.
std::string SealWaitSetting(const VaultWithSearch& vault, const identity::RecordType& type, ByteView number) {
  return fmt::format("tags wait {}",
                     vault.key().first().NumberHash(fmt::format("tags wait:{}:{}", type.name, number)));
}

}  // namespace

TagLimits::TagLimits(VaultWithSearch& vault) : vault_(vault), database_(vault.storage().database()) {}

absl::StatusOr<TagScope> TagLimits::ScopeOf(RecordId id) {
  ASSIGN_OR_RETURN(const auto scope, database_.Integer("SELECT scope FROM tag_limits WHERE id = ?", id));
  return static_cast<TagScope>(scope.value_or(0));
}

absl::StatusOr<TagScope> TagLimits::ScopeOfNew(const HeldRecord& next) {
  ASSIGN_OR_RETURN(const TagScope before, next.replaces ? ScopeOf(*next.replaces) : TagScope::kAll);
  ASSIGN_OR_RETURN(const Version old,
                   next.replaces&& IsRevokedAtOnce(next) ? vault_.records().Get(*next.replaces) : Version());
  const TagScope scope =
      ScopeOfNewVersion(next, before, old.attestation >= AttestationNumber(kOfPredecessor));
  if (scope != TagScope::kNone) return scope;
  // Without a tag of its own, a good paper would get the verdict of a record with the same lines.
  NamedPerson person = SubjectsOf(next.record)[0];
  const Bytes number = identity::WithoutZerosInFront(std::exchange(person.birth_number, {}));
  ASSIGN_OR_RETURN(const std::vector<PersonMatch> matches, PeopleIndex(vault_).Find(person));
  for (const PersonMatch& match : matches) {
    if (!match.person.is_newborn || identity::WithoutZerosInFront(match.person.birth_number) != number)
      continue;
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(match.id));
    ASSIGN_OR_RETURN(const TagScope other, ScopeOf(match.id));
    if (version.attestation && other != TagScope::kNone) return TagScope::kNumberWhileRestricted;
  }
  ASSIGN_OR_RETURN(const bool repeats_erased, HasNumberOfErasedWithTags(next));
  if (repeats_erased) return TagScope::kNumberWhileRestricted;
  RecoveryNotes notes(vault_);
  if (!lost_restrictions_) {
    ASSIGN_OR_RETURN(lost_restrictions_, notes.LostRestrictions());
  }
  const bool repeats_lost = lost_restrictions_->contains(notes.TaggedNumberMark(next.record, next.number));
  return repeats_lost ? TagScope::kNumberWhileRestricted : scope;
}

// Nobody knows any more whose record it was, so the number alone decides.
absl::StatusOr<bool> TagLimits::HasNumberOfErasedWithTags(const HeldRecord& next) {
  const identity::RecordType& type = *next.record.type;
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault_.shapes().NumberShapes(type));
  std::vector<Bytes> spellings = OtherSpellings(next.number, shapes);
  spellings.push_back(next.number);
  std::vector<RecordId> versions;
  for (const OfficeId office : Filings(vault_).Lineage(type, next.office)) {
    for (const Bytes& spelling : spellings) {
      ASSIGN_OR_RETURN(const std::vector<RecordId> ids,
                       vault_.search().WithNumberKey(vault_.hashes().NumberKey(type, spelling, office)));
      versions.insert(versions.end(), ids.begin(), ids.end());
    }
  }
  for (const RecordId id : versions) {
    ASSIGN_OR_RETURN(const RecordId newest, vault_.records().NewestVersionOf(id));
    ASSIGN_OR_RETURN(const Version last, vault_.records().Get(newest));
    if (!last.erased) continue;
    ASSIGN_OR_RETURN(const TagScope scope, ScopeOf(id));
    ASSIGN_OR_RETURN(const bool has_tags, scope == TagScope::kNone ? false : FindsAsRevoked(id));
    if (has_tags) return true;
  }
  return false;
}

absl::StatusOr<std::map<RecordId, TagLimit>> TagLimits::Of(const AttestedBatch& batch) {
  ASSIGN_OR_RETURN(Statement get,
                   database_.UseWith("SELECT id, scope, is_due, (SELECT count(*) FROM due_suspensions WHERE "
                                     "attestation = id - ?1 + ?3) FROM tag_limits WHERE id >= ?1 AND id < ?2",
                                     batch.first, batch.first + batch.count, batch.first_attestation));
  for (std::map<RecordId, TagLimit> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all[RecordId(get.Integer(0))] = {static_cast<TagScope>(get.Integer(1)), get.Integer(2) != 0,
                                     get.Integer(3) != 0};
  }
}

absl::StatusOr<std::optional<RecordId>> TagLimits::FirstDueBatch() {
  return database_.Integer<RecordId>(
      "SELECT first FROM batches WHERE first <= (SELECT min(id) FROM tag_limits WHERE is_due = 1) ORDER BY "
      "first DESC LIMIT 1");
}

absl::StatusOr<std::vector<RecordId>> TagLimits::Add(const VaultBatch& batch) {
  std::vector<RecordId> revoked;
  Rows rows{3};
  for (size_t i = 0; i < batch.records.size(); ++i) {
    ASSIGN_OR_RETURN(const TagScope scope, ScopeOfNew(batch.records[i]));
    const bool is_revoked = IsRevokedAtOnce(batch.records[i]);
    if (is_revoked) revoked.push_back(batch.first + i);
    if (is_revoked || scope != TagScope::kAll)
      rows.Add(batch.first + i)
          .Add(static_cast<uint64_t>(scope))
          .Add(uint64_t{IsTaggedAfterStatus(batch.records[i])});
  }
  if (rows.values.empty()) return revoked;
  RETURN_IF_ERROR(RefuseOlderPrograms(database_));  // They would add all tags.
  RETURN_IF_ERROR(database_.Insert("tag_limits", rows));
  return revoked;
}

absl::StatusOr<bool> TagLimits::FindsAsRevoked(RecordId id) {
  ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
  if (version.standing != Standing::kEnded || version.attestation >= AttestationNumber(kOfPredecessor))
    return false;
  ASSIGN_OR_RETURN(const auto first,
                   database_.Integer<RecordId>("SELECT max(first) FROM batches WHERE first <= ?", id));
  ASSIGN_OR_RETURN(const Bytes encoded, vault_.records().SignedBatchAt(first.value_or(id)));
  ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(encoded));
  return batch.header.has_tags() ? true : database_.HasRow("SELECT 1 FROM tagging WHERE first = ?", first);
}

absl::Status TagLimits::AwaitSeal(const identity::RecordType& type, ByteView number) {
  return Settings(database_).Set(SealWaitSetting(vault_, type, number), "");
}

absl::StatusOr<bool> TagLimits::AwaitsSeal(const identity::RecordType& type, ByteView number) {
  return Settings(database_).Has(SealWaitSetting(vault_, type, number));
}

absl::Status TagLimits::EndWaitForSeal(const identity::RecordType& type, ByteView number,
                                       std::optional<RecordId> newest) {
  ASSIGN_OR_RETURN(const bool waits, AwaitsSeal(type, number));
  if (!waits) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(Settings(database_).Remove(SealWaitSetting(vault_, type, number)));
  if (!newest) return transaction.Commit();
  ASSIGN_OR_RETURN(const HeldRecord held, vault_.records().Record(*newest));
  ASSIGN_OR_RETURN(const auto originals, PeopleIndex(vault_).RestrictedBirthsOf(SubjectsOf(held.record)[0]));
  if (!held.is_restricted && originals.empty()) RETURN_IF_ERROR(database_.Run(kLiftLimit, *newest));
  return transaction.Commit();
}

absl::Status TagLimits::Remove(RecordId first, uint64_t count) {
  return database_.Run("DELETE FROM tag_limits WHERE id >= ? AND id < ?", first, first + count);
}

absl::Status TagLimits::Lift(RecordId id) {
  ASSIGN_OR_RETURN(const HeldRecord held, vault_.records().Record(id));
  ASSIGN_OR_RETURN(const bool waits, AwaitsSeal(*held.record.type, held.number));
  // After a clerk has corrected the number, any of the notes may be this record's.
  const bool has_other_number = held.by_hand && held.by_hand->before.contains(held.record.type->key_slot);
  ASSIGN_OR_RETURN(const std::vector<std::string> notes,
                   has_other_number ? Settings(database_).Names("tags wait") : std::vector<std::string>());
  return waits || !notes.empty() ? absl::OkStatus() : database_.Run(kLiftLimit, id);
}

absl::Status TagLimits::Reinstate(RecordId id) {
  return database_.Run("UPDATE tag_limits SET scope = 0, is_due = 1 WHERE id = ? AND scope = 4", id);
}

absl::Status TagLimits::NoteTagged(const std::map<RecordId, TagLimit>& limits) {
  if (limits.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  for (const auto& [id, limit] : limits) {
    if (limit.is_due) RETURN_IF_ERROR(database_.Run("UPDATE tag_limits SET is_due = 0 WHERE id = ?", id));
  }
  return transaction.Commit();
}

absl::StatusOr<bool> TagLimits::IsConfirmed(const Digest& mapping) {
  return database_.HasRow("SELECT 1 FROM confirmed_mappings WHERE office IN (0, ?) AND mapping = ?",
                          vault_.log().office(), View(mapping));
}

absl::Status TagLimits::Confirm(const Digest& mapping) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(const bool was_confirmed, IsConfirmed(mapping));
  if (was_confirmed) return absl::OkStatus();
  RETURN_IF_ERROR(
      database_.Run("INSERT INTO confirmed_mappings VALUES (?, ?)", vault_.log().office(), View(mapping)));
  RETURN_IF_ERROR(
      vault_.log().Add({Act::kSetRule, {}, "attest the revoked rows of mapping " + ToHex(mapping)}));
  return transaction.Commit();
}

absl::Status TagLimits::FinishMerge(VaultWithSearch& source, OfficeId office) {
  ASSIGN_OR_RETURN(const bool has_limits, database_.HasRow("SELECT 1 FROM tag_limits LIMIT 1"));
  if (has_limits) RETURN_IF_ERROR(RefuseOlderPrograms(database_));
  ASSIGN_OR_RETURN(Statement get, source.storage().database().Use("SELECT mapping FROM confirmed_mappings"));
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return absl::OkStatus();
    RETURN_IF_ERROR(database_.Run("INSERT INTO confirmed_mappings VALUES (?, ?) ON CONFLICT DO NOTHING",
                                  office, get.Blob(0)));
  }
}

}  // namespace symbolon::office
