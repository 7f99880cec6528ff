#include "office/vault/recovery_notes.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "files/atomic_file.h"
#include "office/vault/number_shape.h"
#include "office/vault/office_log.h"

namespace symbolon::office {
namespace {

// Its mark begins the lines about numbers. Vaults may share a file.
constexpr uint64_t kOfNumbers = UINT64_MAX;

absl::StatusOr<std::set<std::string>> ReadErasures(const std::string& file) {
  constexpr size_t kMostBytes = 1 << 30;
  if (!files::FileExists(file)) return std::set<std::string>();
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kMostBytes));
  std::set<std::string> marks = absl::StrSplit(text, '\n', absl::SkipEmpty());
  return marks;
}

absl::Status AddErasures(std::set<std::string> marks, const std::string& file) {
  ASSIGN_OR_RETURN(std::set<std::string> all, ReadErasures(file));
  const size_t before = all.size();
  all.merge(marks);
  if (all.size() == before) return absl::OkStatus();
  return files::WriteFileAtomically(file, absl::StrJoin(all, "\n") + "\n", 0600);
}

}  // namespace

std::string ErasuresFile(const std::string& vault_file) {
  return vault_file + ".erasures";
}

absl::Status MergeErasures(const std::string& from, const std::string& into) {
  ASSIGN_OR_RETURN(std::set<std::string> marks, ReadErasures(from));
  return AddErasures(std::move(marks), into);
}

absl::StatusOr<bool> RecoveryNotes::IsRestoring() {
  return Settings(database_).Has("restoring");
}

absl::StatusOr<std::optional<uint64_t>> RecoveryNotes::RestoringAfter() {
  return Settings(database_).Number("restoring");
}

absl::Status RecoveryNotes::BeginRestoring(uint64_t after) {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> before, RestoringAfter());
  return Settings(database_).Set("restoring", std::min(after, before.value_or(after)));
}

absl::Status RecoveryNotes::EndRestoring() {
  return Settings(database_).Remove("restoring");
}

absl::StatusOr<std::map<uint64_t, ChangeByOthers>> RecoveryNotes::Undecided() {
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT id, has_ended FROM undecided"));
  for (std::map<uint64_t, ChangeByOthers> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all[get.Integer(0)] = static_cast<ChangeByOthers>(get.Integer(1));
  }
}

absl::Status RecoveryNotes::NoteUndecided(uint64_t id, ChangeByOthers change, ledger::Status on_ledger) {
  const bool has_ended = change != ChangeByOthers::kReinstated;
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(Statement add,
                   database_.Use("INSERT INTO undecided VALUES (?, ?, ?) ON CONFLICT (id) DO UPDATE SET "
                                 "status = excluded.status, has_ended = excluded.has_ended"));
  RETURN_IF_ERROR(
      add.Bind(0, id).Bind(1, static_cast<uint64_t>(on_ledger)).Bind(2, static_cast<uint64_t>(change)).Run());
  if (has_ended) RETURN_IF_ERROR(vault_.SetStanding(id, Standing::kEnded).status());
  RETURN_IF_ERROR(vault_.MarkListDue(id));
  RETURN_IF_ERROR(vault_.Log({Act::kHold,
                              IdRanges::Span(id, 1),
                              has_ended ? "ended on the ledger" : "reinstated on the ledger",
                              {},
                              false}));
  return transaction.Commit();
}

absl::StatusOr<std::vector<RowHold>> RecoveryNotes::Holds() {
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT * FROM holds WHERE not_valid > 0 ORDER BY entry"));
  for (std::vector<RowHold> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all.push_back({get.Integer(0), static_cast<uint16_t>(get.Integer(1)), get.Integer(2), get.Integer(3)});
  }
}

// The first note counts: a recovery that is repeated also sees its own revocations.
absl::Status RecoveryNotes::AddHold(const RowHold& hold) {
  ASSIGN_OR_RETURN(Statement add,
                   database_.Use("INSERT INTO holds VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING"));
  add.Bind(0, hold.entry_index).Bind(1, uint64_t{hold.record_type}).Bind(2, hold.time_ms);
  return add.Bind(3, hold.not_valid).Run();
}

absl::Status RecoveryNotes::ReleaseHold(uint64_t entry_index) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(Statement set, database_.Use("UPDATE holds SET not_valid = 0 WHERE entry = ?"));
  RETURN_IF_ERROR(set.Bind(0, entry_index).Run());
  RETURN_IF_ERROR(vault_.Log({Act::kRelease, {}, fmt::format("lost-{}", entry_index)}));
  return transaction.Commit();
}

absl::Status RecoveryNotes::EndNumbers(const std::vector<HeldRecord>& rows) {
  if (rows.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  for (const HeldRecord& row : rows)
    RETURN_IF_ERROR(EndNumber(vault_.NumberKey(*row.record.type, row.number)));
  RETURN_IF_ERROR(vault_.NoteShapes(rows));
  RETURN_IF_ERROR(vault_.Log({Act::kRevoke, {}, fmt::format("rows without a record: {}", rows.size())}));
  return transaction.Commit();
}

absl::StatusOr<bool> RecoveryNotes::HasEnded(uint64_t number_key) {
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT 1 FROM ended_numbers WHERE number = ?"));
  return get.Bind(0, number_key).Step();
}

// A mark stays the same when the vault moves, and the successor's numbers get others.
std::string RecoveryNotes::ErasureMark(uint64_t attestation) const {
  const bool is_number = attestation != kOfNumbers;
  const uint64_t network = is_number ? vault_.moves() - attestation / kOfPredecessor : 0;
  const std::string name = fmt::format("erased {}", is_number ? attestation % kOfPredecessor : attestation);
  return fmt::format("{:016x}",
                     vault_.key().NumberHash(network == 0 ? name : fmt::format("{} in {}", name, network)));
}

absl::Status RecoveryNotes::NoteErasures(const std::vector<uint64_t>& ids) {
  if (ids.empty()) return absl::OkStatus();
  std::set<std::string> marks;
  for (const uint64_t id : ids) {
    if (const absl::StatusOr<HeldRecord> held = vault_.Record(id); held.ok()) {
      marks.insert(fmt::format("{} {} {} {}", ErasureMark(kOfNumbers),
                               vault_.NumberKey(*held->record.type, held->number, held->office),
                               held->record.type->type, ToHex(ShapeOf(held->number))));
    }
    ASSIGN_OR_RETURN(const std::vector<uint64_t> versions, vault_.AllVersions(id));
    for (const uint64_t one : versions) {
      const absl::StatusOr<Version> version = vault_.Get(one);
      if (version.ok() && version->attestation) marks.insert(ErasureMark(*version->attestation));
    }
  }
  return AddErasures(std::move(marks), vault_.erasures_file());
}

absl::Status RecoveryNotes::NoteRestriction(uint64_t id) {
  ASSIGN_OR_RETURN(const std::vector<uint64_t> versions, vault_.AllVersions(id));
  std::set<std::string> marks;
  for (const uint64_t one : versions) {
    ASSIGN_OR_RETURN(const Version version, vault_.Get(one));
    if (version.attestation) marks.insert(RestrictionMark(*version.attestation));
  }
  return AddErasures(std::move(marks), vault_.erasures_file());
}

absl::StatusOr<std::set<std::string>> RecoveryNotes::Erasures() {
  return ReadErasures(vault_.erasures_file());
}

absl::Status RecoveryNotes::EndErasedNumbers(const std::set<std::string>& erasures) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  for (const std::string& line : erasures) {
    const std::vector<std::string> words = absl::StrSplit(line, ' ');
    uint64_t key = 0, type = 0;
    if (words.size() != 4 || words[0] != ErasureMark(kOfNumbers) || !absl::SimpleAtoi(words[1], &key) ||
        !absl::SimpleAtoi(words[2], &type))
      continue;
    ASSIGN_OR_RETURN(const std::vector<uint64_t> known, vault_.WithNumberKey(key));
    if (known.empty()) RETURN_IF_ERROR(EndNumber(key));
    const Bytes shape = FromHex(words[3]).value_or("");
    if (std::ranges::is_sorted(shape, std::less<uint8_t>())) RETURN_IF_ERROR(vault_.NoteShape(type, shape));
  }
  return transaction.Commit();
}

absl::Status RecoveryNotes::EndNumber(uint64_t key) {
  for (const char* const sql : {"INSERT INTO ended_numbers VALUES (?) ON CONFLICT DO NOTHING",
                                "DELETE FROM refused WHERE number = ?"}) {
    ASSIGN_OR_RETURN(Statement note, database_.Use(sql));
    RETURN_IF_ERROR(note.Bind(0, key).Run());
  }
  return absl::OkStatus();
}

absl::StatusOr<std::vector<VaultBatch>> RecoveryNotes::LostWithoutHolds() {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.Use("SELECT first, signed, time FROM batches WHERE length(receipt) = 0 AND entry NOT IN "
                    "(SELECT entry FROM holds)"));
  for (std::vector<VaultBatch> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all.push_back({get.Integer(0), Bytes(get.Blob(1)), {}, get.Integer(2), 0, {}});
  }
}

}  // namespace symbolon::office
