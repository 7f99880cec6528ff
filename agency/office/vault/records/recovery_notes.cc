#include "office/vault/records/recovery_notes.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "office/model/cause.h"
#include "office/model/publication.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/records/number_shape.h"

namespace symbolon::office {
namespace {

constexpr char kRestrictedNumber[] = "restricted_number:";

absl::StatusOr<std::set<std::string>> ReadErasures(const std::string& file) {
  constexpr size_t kMostBytes = 1 << 30;
  if (!files::FileExists(file)) return std::set<std::string>();
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kMostBytes));
  std::set<std::string> marks = absl::StrSplit(text, '\n', absl::SkipEmpty());
  return marks;
}

// An entry's index means nothing on a successor network.
std::string LastLostBatchSetting(VaultWithRecords& vault) {
  return fmt::format("last lost batch {}", vault.network().moves());
}

}  // namespace

absl::Status AddErasures(std::set<std::string> marks, const std::string& file) {
  ASSIGN_OR_RETURN(std::set<std::string> all, ReadErasures(file));
  const size_t before = all.size();
  all.merge(marks);
  if (all.size() == before) return absl::OkStatus();
  return files::WriteFileAtomically(file, absl::StrJoin(all, "\n") + "\n", 0600);
}

std::string ErasuresFile(const std::string& vault_file) {
  return vault_file + ".erasures";
}

absl::Status MergeErasures(const std::string& from, const std::string& into) {
  ASSIGN_OR_RETURN(std::set<std::string> marks, ReadErasures(from));
  return AddErasures(std::move(marks), into);
}

RecoveryNotes::RecoveryNotes(VaultWithRecords& vault)
    : vault_(vault), database_(vault.storage().database()) {}

absl::StatusOr<bool> RecoveryNotes::IsRestoring() {
  return Settings(database_).Has("restoring");
}

absl::StatusOr<std::optional<RecordId>> RecoveryNotes::RestoringAfter() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> after, Settings(database_).Number("restoring"));
  return RecordId::From(after);
}

absl::Status RecoveryNotes::BeginRestoring(RecordId after) {
  ASSIGN_OR_RETURN(const std::optional<RecordId> before, RestoringAfter());
  return Settings(database_).Set("restoring", std::min(after, before.value_or(after)).value());
}

absl::Status RecoveryNotes::NoteProgress(const Digest& basis, RecordId last) {
  return Settings(database_).Set(kRestoreProgress, Writer().Fixed(basis).U64(last.value()).bytes());
}

absl::StatusOr<RecordId> RecoveryNotes::Progress(const Digest& basis) {
  ASSIGN_OR_RETURN(const std::optional<Bytes> noted, Settings(database_).Get(kRestoreProgress));
  if (!noted) return kNoRecord;
  Reader in(*noted, kRestoreProgress);
  return in.Fixed32("basis") == basis ? RecordId(in.U64("last")) : kNoRecord;
}

absl::StatusOr<std::map<RecordId, RecoveryNotes::Kept>> RecoveryNotes::KeptBetween(RecordId first,
                                                                                   RecordId last) {
  static constexpr char kStates[] =
      R"(SELECT id, standing, (SELECT count(*) FROM settings WHERE name = 'suspended ' ||
        (SELECT attestation + id - first FROM batches WHERE first <= id ORDER BY first DESC LIMIT 1)), sealed IS NULL,
        (SELECT coalesce(is_restricted, 0) FROM records LEFT JOIN owners USING (id) WHERE sealed IS NOT NULL
          AND id = (WITH RECURSIVE later (step) AS (SELECT kept.id UNION ALL SELECT (SELECT max(id + 0) FROM records
            WHERE replaces = step AND id + 0 > step) FROM later WHERE step IS NOT NULL) SELECT max(step) FROM later)),
        (SELECT count(*) FROM causes WHERE record IN (id, replaces) AND kind + 0 = ?3 AND is_lifted = 0),
        (SELECT count(*) FROM publication_events WHERE id = kept.id AND kind + 0 = ?4 AND publication + 0 = 0)
      FROM records AS kept WHERE id BETWEEN ?1 AND ?2)";
  ASSIGN_OR_RETURN(Statement get, database_.UseWith(kStates, first, last, uint64_t{Cause::kRestore},
                                                    uint64_t{RecordEvent::kRevoked}));
  for (std::map<RecordId, Kept> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    const auto has = [&](int column) { return get.Integer(column) != 0; };
    const bool is_stored = !get.IsNull(4);
    all[RecordId(get.Integer(0))] = {
        !has(1), has(2), has(3), is_stored, is_stored && !has(4), has(1) && has(2) && has(5), has(6)};
  }
}

absl::StatusOr<RecoveryNotes::Versions> RecoveryNotes::ChangedBy(
    const std::map<AttestationNumber, LostChange>& changes) {
  static const std::vector<std::string> kRows(256, "(CAST(? AS BIGINT))");
  static const SqlText kVersions = SqlText::Intern(fmt::format(
      R"(SELECT n, id, standing, sealed IS NULL, status, (SELECT count(*) FROM settings WHERE name = 'suspended ' || n)
      FROM (SELECT DISTINCT column1 AS n FROM (VALUES {}) AS asked) AS once JOIN records ON id =
        (SELECT CASE WHEN n < attestation + count THEN first + n - attestation END FROM batches
         WHERE attestation <= n ORDER BY attestation DESC LIMIT 1) LEFT JOIN undecided USING (id))",
      absl::StrJoin(kRows, ",")));
  Versions all;
  for (auto next = changes.begin(); next != changes.end();) {
    ASSIGN_OR_RETURN(Statement get, database_.Use(kVersions));
    for (size_t i = 0; i < kRows.size(); ++i)
      get.Bind(i, (next == changes.end() ? changes.begin() : next++)->first);
    while (true) {
      ASSIGN_OR_RETURN(const bool more, get.Step());
      if (!more) break;
      const auto standing = static_cast<Standing>(get.Integer(2));
      Version version{RecordId(get.Integer(1)), standing, get.Integer(3) != 0, {}, {}};
      if (!get.IsNull(4)) version.undecided = static_cast<ledger::Status>(get.Integer(4));
      all[AttestationNumber(get.Integer(0))] = {version, get.Integer(5) != 0};
    }
  }
  return all;
}

absl::StatusOr<std::set<uint64_t>> RecoveryNotes::WithoutKnownErasures(std::set<uint64_t> number_keys) {
  constexpr uint64_t kAtOnce = 65'536;
  static constexpr char kErased[] = "SELECT number FROM records WHERE id >= ? AND id < ? AND sealed IS NULL";
  ASSIGN_OR_RETURN(auto known,
                   database_.Integers("SELECT number FROM ended_numbers EXCEPT SELECT number FROM "
                                      "publication_numbers EXCEPT SELECT number FROM refused"));
  ASSIGN_OR_RETURN(const RecordId end, vault_.records().NextId());
  for (RecordId first = kFirstRecord;; first += kAtOnce) {
    for (const uint64_t key : known) number_keys.erase(key);
    if (first >= end || number_keys.empty()) return number_keys;
    ASSIGN_OR_RETURN(known, database_.Integers(kErased, first, first + kAtOnce));
  }
}

absl::StatusOr<std::vector<uint64_t>> RecoveryNotes::KnownEntries(uint64_t first) {
  return database_.Integers("SELECT entry FROM batches WHERE entry >= ? ORDER BY entry LIMIT 1000", first);
}

absl::StatusOr<std::map<RecordId, ChangeByOthers>> RecoveryNotes::Undecided() {
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT id, has_ended FROM undecided"));
  for (std::map<RecordId, ChangeByOthers> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all[RecordId(get.Integer(0))] = static_cast<ChangeByOthers>(get.Integer(1));
  }
}

absl::Status RecoveryNotes::NoteLastLostBatch(uint64_t entry_index) {
  return Settings(database_).Set(LastLostBatchSetting(vault_), entry_index);
}

absl::StatusOr<bool> RecoveryNotes::HasLostBatchToRevoke() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> entry,
                   Settings(database_).Number(LastLostBatchSetting(vault_)));
  if (!entry) return false;
  ASSIGN_OR_RETURN(const bool is_revoked, vault_.network().KnowsBatchIn(*entry));
  return !is_revoked;
}

absl::StatusOr<std::vector<RowHold>> RecoveryNotes::Holds() {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kHolds));
  for (std::vector<RowHold> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all.push_back({get.Integer(0), static_cast<uint16_t>(get.Integer(1)), get.Integer(2), get.Integer(3)});
  }
}

void RecoveryNotes::LimitEndedTo(const std::set<uint64_t>* number_keys) {
  vault_.ended_numbers_filter() = number_keys;
}

absl::StatusOr<bool> RecoveryNotes::HasEnded(uint64_t number_key) {
  const std::set<uint64_t>* const only = vault_.ended_numbers_filter();
  if (only != nullptr && !only->contains(number_key)) return false;
  return database_.HasRow(sql::kHasEnded, number_key);
}

absl::StatusOr<bool> RecoveryNotes::IsDoubtful(uint64_t number_key) {
  return database_.HasRow(sql::kHasEnded, DoubtKey(number_key));
}

std::string RecoveryNotes::NumbersMark() const {
  return fmt::format("{:016x}", vault_.key().first().NumberHash(fmt::format("erased {}", UINT64_MAX)));
}

// A mark stays the same when the vault moves, and the successor's numbers get others.
std::string RecoveryNotes::ErasureMark(AttestationNumber attestation) const {
  const uint64_t network = vault_.network().moves() - attestation.value() / kOfPredecessor;
  const std::string name = fmt::format("erased {}", attestation.value() % kOfPredecessor);
  return fmt::format("{:016x}", vault_.key().first().NumberHash(
                                    network == 0 ? name : fmt::format("{} in {}", name, network)));
}

// Numbers repeat between offices, but a restore may have lost the offices too. So the date of birth tells their people apart.
std::string RecoveryNotes::RestrictedNumberMark(const identity::Record& record, ByteView number) const {
  const std::string text = fmt::format("restricted {} {} {}", record.type->name, WithoutSpelling(number),
                                       record.Get("birth_date"));
  return fmt::format("{}{:016x}", kRestrictedNumber, vault_.key().first().NumberHash(text));
}

absl::StatusOr<std::set<std::string>> RecoveryNotes::LostRestrictions() {
  ASSIGN_OR_RETURN(const bool has_lost,
                   files::FileExists(vault_.erasures_file()) ? database_.HasRow(sql::kHasLostBatch) : false);
  ASSIGN_OR_RETURN(std::set<std::string> lines, has_lost ? Erasures() : std::set<std::string>());
  std::erase_if(lines, [](const std::string& line) { return !line.starts_with(kRestrictedNumber); });
  return lines;
}

absl::StatusOr<std::set<std::string>> RecoveryNotes::Erasures() {
  return ReadErasures(vault_.erasures_file());
}

absl::StatusOr<std::set<uint64_t>> RecoveryNotes::ErasedNumbers() {
  ASSIGN_OR_RETURN(const std::set<std::string> lines, Erasures());
  std::set<uint64_t> keys;
  for (const std::string& line : lines) {
    const std::vector<std::string> words = absl::StrSplit(line, ' ');
    if (uint64_t key = 0; words.size() > 1 && absl::SimpleAtoi(words[1], &key))
      keys.insert(vault_.key().FromFirstHash(key));
  }
  return keys;
}

absl::StatusOr<std::vector<VaultBatch>> RecoveryNotes::LostWithoutHolds() {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.Use("SELECT first, signed, time FROM batches WHERE length(receipt) = 0 AND entry NOT IN "
                    "(SELECT entry FROM holds)"));
  for (std::vector<VaultBatch> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all.push_back({RecordId(get.Integer(0)), Bytes(get.Blob(1)), {}, get.Integer(2), 0, {}});
  }
}

}  // namespace symbolon::office
