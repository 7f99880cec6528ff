// How a vault catches up with the ledger after a restore, and moves to a successor network.

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "identity/travel_documents.h"
#include "office/vault/cases/cases.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/outbox/ledger_outbox.h"
#include "office/vault/outbox/tag_limits.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/recovery/fallback.h"
#include "office/vault/search/people_index.h"
#include "office/vault/sources/publications.h"
#include "office/vault/tasks/refusal_store.h"
#include "office/vault/writing/record_writer.h"

namespace symbolon::office {

absl::Status RecordWriter::AddLost(ByteView signed_batch, uint32_t count, uint64_t entry_index,
                                   AttestationNumber first_attestation, uint64_t time_ms) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(const RecordId first, records_.NextId());
  RETURN_IF_ERROR(log_.Add({Act::kRevoke, IdRanges::Span(first, count), "not in the vault"}));
  for (const RecordId id : {first, first + count - 1}) RETURN_IF_ERROR(LedgerOutbox(vault_).MarkListDue(id));
  RETURN_IF_ERROR(database_.Run("INSERT INTO batches VALUES (?6, ?1, ?2, 0, ?3, ?4, ?5, x'', x'')",
                                uint64_t{count}, time_ms, entry_index, first_attestation, signed_batch,
                                first));
  // Ids that these two have not seen would look like the work of an older release.
  RETURN_IF_ERROR(vault_.shapes().LearnShapes());
  RETURN_IF_ERROR(PeopleIndex(vault_).CatchUp());
  return transaction.Commit();
}

absl::Status RecordWriter::SetChecked(uint64_t sequence, uint64_t entry_index) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(Settings(database_).Set("sequence", sequence));
  RETURN_IF_ERROR(Settings(database_).Set("checked", entry_index));
  return transaction.Commit();
}

absl::Status RecordWriter::NoteUndecided(RecordId id, ChangeByOthers change, ledger::Status on_ledger) {
  const bool has_ended = change != ChangeByOthers::kReinstated;
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(
      database_.Run("INSERT INTO undecided VALUES (?, ?, ?) ON CONFLICT (id) DO UPDATE SET "
                    "status = excluded.status, has_ended = excluded.has_ended",
                    id, static_cast<uint64_t>(on_ledger), static_cast<uint64_t>(change)));
  if (has_ended) RETURN_IF_ERROR(UpdateStanding(id, Standing::kEnded).status());
  RETURN_IF_ERROR(LedgerOutbox(vault_).MarkListDue(id));
  RETURN_IF_ERROR(log_.Add({Act::kHold,
                            IdRanges::Span(id, 1),
                            has_ended ? "ended on the ledger" : "reinstated on the ledger",
                            {},
                            false}));
  return transaction.Commit();
}

// The first note counts: a recovery that is repeated also sees its own revocations.
absl::Status RecordWriter::AddHold(const RowHold& hold) {
  return database_.Run("INSERT INTO holds VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING", hold.entry_index,
                       uint64_t{hold.record_type}, hold.time_ms, hold.not_valid);
}

absl::Status RecordWriter::ReleaseHold(uint64_t entry_index) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(database_.Run("UPDATE holds SET not_valid = 0 WHERE entry = ?", entry_index));
  RETURN_IF_ERROR(log_.Add({Act::kRelease, {}, fmt::format("lost-{}", entry_index)}));
  return transaction.Commit();
}

absl::Status RecordWriter::BlockNumbers(const std::vector<HeldRecord>& rows) {
  if (rows.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  for (const HeldRecord& row : rows) {
    RETURN_IF_ERROR(BlockNumber(vault_.search().EndedKey(row.record, row.number)));
    if (identity::TravelKindOf(row.record) == identity::kPassportKind) {
      // This second key says that the number stays free for cards and visas.
      RETURN_IF_ERROR(AddEndedNumber(
          database_, vault_.search().EndedKey(row.record, row.number, {}, identity::kPassportKind)));
    } else if (!identity::SeriesOf(row.record).empty()) {
      RETURN_IF_ERROR(
          RefuseProgramsWithoutSources(database_));  // They would not see that this number has ended.
    }
  }
  RETURN_IF_ERROR(vault_.shapes().NoteShapes(rows));
  RETURN_IF_ERROR(log_.Add({Act::kRevoke, {}, fmt::format("rows without a record: {}", rows.size())}));
  return transaction.Commit();
}

absl::Status RecordWriter::NoteErasures(const std::vector<RecordId>& ids) {
  const RecoveryNotes notes(vault_);
  if (ids.empty()) return absl::OkStatus();
  std::set<std::string> marks;
  for (const RecordId id : ids) {
    if (const absl::StatusOr<HeldRecord> held = records_.Record(id); held.ok()) {
      const std::string number = vault_.hashes().NumberText(*held->record.type, held->number, held->office);
      marks.insert(fmt::format("{} {} {} {}", notes.NumbersMark(), vault_.key().first().NumberHash(number),
                               held->record.type->type, ToHex(ShapeOf(held->number))));
    }
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, records_.AllVersions(id));
    for (const RecordId one : versions) {
      const absl::StatusOr<Version> version = records_.Get(one);
      if (version.ok() && version->attestation) marks.insert(notes.ErasureMark(*version->attestation));
    }
  }
  return AddErasures(std::move(marks), vault_.erasures_file());
}

absl::Status RecordWriter::BlockErasedNumbers(const std::set<std::string>& erasures) {
  RecoveryNotes notes(vault_);
  std::set<uint64_t> keys;
  std::set<std::pair<uint64_t, Bytes>> shapes;
  for (const std::string& line : erasures) {
    const std::vector<std::string> words = absl::StrSplit(line, ' ');
    uint64_t key = 0, type = 0;
    if (words.size() != 4 || words[0] != notes.NumbersMark() || !absl::SimpleAtoi(words[1], &key) ||
        !absl::SimpleAtoi(words[2], &type))
      continue;
    keys.insert(vault_.key().FromFirstHash(key));
    const Bytes shape = FromHex(words[3]).value_or("");
    if (std::ranges::is_sorted(shape, std::less<uint8_t>())) shapes.emplace(type, shape);
  }
  ASSIGN_OR_RETURN(keys, notes.WithoutKnownErasures(std::move(keys)));
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  for (const uint64_t key : keys) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> known, vault_.search().WithNumberKey(key));
    if (known.empty()) RETURN_IF_ERROR(BlockNumber(key));
  }
  for (const auto& [type, shape] : shapes) RETURN_IF_ERROR(vault_.shapes().NoteShape(type, shape));
  return transaction.Commit();
}

absl::Status RecordWriter::EndRestoring() {
  RETURN_IF_ERROR(Settings(database_).Remove(kRestoreProgress));
  return Settings(database_).Remove("restoring");
}

absl::Status RecordWriter::BeginMove(const Digest& successor) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  // Downwards, because the keys of `holds` must stay unique at each step.
  ASSIGN_OR_RETURN(const std::vector<uint64_t> entries,
                   database_.Integers("SELECT entry FROM holds ORDER BY entry DESC"));
  for (const uint64_t entry : entries) {
    RETURN_IF_ERROR(
        database_.Run("UPDATE holds SET entry = ? WHERE entry = ?", entry + kOfPredecessor, entry));
  }
  RETURN_IF_ERROR(database_.Execute(fmt::format(
      "UPDATE batches SET attestation = attestation + {0}, entry = entry + {0}", kOfPredecessor)));
  RETURN_IF_ERROR(DequeueAllStatuses(database_));
  RETURN_IF_ERROR(LedgerOutbox(vault_).MarkAllListsDue());
  ASSIGN_OR_RETURN(const auto suspended, Settings(database_).Numbers("suspended"));
  for (const auto& [name, nothing] : suspended)
    RETURN_IF_ERROR(MarkSuspended(AttestationNumber(std::stoull(name)), false));
  for (const auto& [name, nothing] : suspended)
    RETURN_IF_ERROR(MarkSuspended(AttestationNumber(std::stoull(name)) + kOfPredecessor, true));
  RETURN_IF_ERROR(SetChecked(0, 0));
  RETURN_IF_ERROR(Fallback(vault_).NoteLostAreRevoked());
  RETURN_IF_ERROR(Settings(database_).Remove("backup"));  // none of them opens on the successor
  RETURN_IF_ERROR(WriteMoves({vault_.network().moves() + 1, successor, vault_.merged().size(), true}));
  RETURN_IF_ERROR(log_.Add({Act::kMigrate, {}, "to a successor network"}));
  RETURN_IF_ERROR(transaction.Commit());
  return vault_.Reload();
}

absl::Status RecordWriter::EndMove() {
  NetworkMoves ended = vault_.network().last_move();
  ended.is_under_way = false;
  RETURN_IF_ERROR(WriteMoves(ended));
  return vault_.network().ReadMoves();
}

absl::Status RecordWriter::NoteRestriction(RecordId id) {
  const RecoveryNotes notes(vault_);
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, records_.AllVersions(id));
  std::set<std::string> marks;
  for (const RecordId one : versions) {
    ASSIGN_OR_RETURN(const Version version, records_.Get(one));
    if (version.attestation) marks.insert(notes.RestrictionMark(*version.attestation));
  }
  return AddErasures(std::move(marks), vault_.erasures_file());
}

// A backup from before a record was published knows none of its attestations.
absl::Status RecordWriter::NoteRestrictedNumbers(std::span<const HeldRecord> records) {
  std::set<std::string> marks;
  for (const HeldRecord& held : records) {
    if (held.is_restricted)
      marks.insert(RecoveryNotes(vault_).RestrictedNumberMark(held.record, held.number));
  }
  return marks.empty() ? absl::OkStatus() : AddErasures(std::move(marks), vault_.erasures_file());
}

// If a restore loses the record, it returns restricted. Look-ups must then find more than its revoked attestation.
absl::Status RecordWriter::NoteTaggedNumber(RecordId id, const HeldRecord& held) {
  ASSIGN_OR_RETURN(const TagScope scope, TagLimits(vault_).ScopeOf(id));
  if (scope == TagScope::kNone) return absl::OkStatus();
  return AddErasures({RecoveryNotes(vault_).TaggedNumberMark(held.record, held.number)},
                     vault_.erasures_file());
}

absl::Status RecordWriter::BlockNumber(uint64_t key) {
  RETURN_IF_ERROR(AddEndedNumber(database_, key));
  RETURN_IF_ERROR(RefusalStore(database_, vault_.key()).RemoveNumber(key));
  RETURN_IF_ERROR(Cases(vault_).EndRowsWithNumber(key));
  return Publications(vault_).NoteEndedNumber(key);
}

absl::Status RecordWriter::WriteMoves(const NetworkMoves& moves) {
  Writer out;
  out.U64(moves.count).Fixed(*moves.network).U64(moves.merged_before).U8(moves.is_under_way ? 1 : 0);
  return Settings(database_).Set("moves", out.bytes());
}

}  // namespace symbolon::office
