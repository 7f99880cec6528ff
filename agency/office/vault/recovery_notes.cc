#include "office/vault/recovery_notes.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "office/vault/vault_storage.h"

namespace symbolon::office {
namespace {

absl::StatusOr<std::set<std::string>> ReadErasures(const std::string& file) {
  constexpr size_t kMostBytes = 1 << 30;
  if (!files::FileExists(file)) return std::set<std::string>();
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kMostBytes));
  std::set<std::string> marks = absl::StrSplit(text, '\n', absl::SkipEmpty());
  return marks;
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

RecoveryNotes::RecoveryNotes(Vault& vault) : vault_(vault), database_(vault.storage().database()) {}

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
      "SELECT id, standing, (SELECT count(*) FROM settings WHERE name = 'suspended ' || (SELECT "
      "attestation + id - first FROM batches WHERE first <= id ORDER BY first DESC LIMIT 1)), is_restricted "
      "FROM records LEFT JOIN owners USING (id) WHERE id BETWEEN ? AND ? AND sealed IS NOT NULL";
  ASSIGN_OR_RETURN(Statement get, database_.UseWith(kStates, first, last));
  for (std::map<RecordId, Kept> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all[RecordId(get.Integer(0))] = {get.Integer(1) == 0, get.Integer(2) != 0, get.Integer(3) != 0};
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

absl::StatusOr<std::vector<RowHold>> RecoveryNotes::Holds() {
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT * FROM holds WHERE not_valid > 0 ORDER BY entry"));
  for (std::vector<RowHold> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all.push_back({get.Integer(0), static_cast<uint16_t>(get.Integer(1)), get.Integer(2), get.Integer(3)});
  }
}

void RecoveryNotes::LimitEndedTo(const std::set<uint64_t>* number_keys) {
  vault_.storage().ended_numbers_filter() = number_keys;
}

absl::StatusOr<bool> RecoveryNotes::HasEnded(uint64_t number_key) {
  const std::set<uint64_t>* const only = vault_.storage().ended_numbers_filter();
  if (only != nullptr && !only->contains(number_key)) return false;
  return database_.HasRow("SELECT 1 FROM ended_numbers WHERE number = ?", number_key);
}

absl::StatusOr<bool> RecoveryNotes::IsDoubtful(uint64_t number_key) {
  return database_.HasRow("SELECT 1 FROM ended_numbers WHERE number = ?", DoubtKey(number_key));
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
