#include "office/vault/cases/cases.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <tuple>
#include <utility>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "identity/travel_documents.h"
#include "office/rules/adoption.h"
#include "office/rules/hold.h"
#include "office/rules/jurisdiction.h"
#include "office/rules/merge.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/replaced_documents.h"
#include "office/vault/cases/run_memories.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/schema.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/log/stored_objections.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/withheld_grounds.h"
#include "office/vault/search/people_index.h"
#include "office/vault/sources/row_sources.h"
#include "office/vault/tasks/refusal_store.h"
#include "tables/value_doubts.h"

namespace symbolon::office {
namespace {

// An id is never used again, so a late answer cannot reach another case.
constexpr char kLastCase[] = "last case";

// A held row has no secret. The stored case uses that place for what release 0.5.0 did not know, and ignores there.
identity::RecordSecret EncodeRowNotes(const Case& one) {
  Writer out;
  out.U32(static_cast<uint32_t>(one.unmapped.to_ulong())).U32(0);
  out.U8(one.ground).U64(one.values_mark).U64(one.series_mark).U8(one.refuses_only_values ? 1 : 0);
  identity::RecordSecret notes;
  std::ranges::copy(out.bytes(), notes.data());
  return notes;
}

void DecodeRowNotes(const identity::RecordSecret& notes, Case& one) {
  Reader in(notes.view(), "notes of a held row");
  one.unmapped = in.U32("unmapped");
  in.U32("unused");
  one.ground = static_cast<Cause::Kind>(std::min<uint8_t>(in.U8("ground"), Cause::kCessation));
  one.values_mark = in.U64("values");
  one.series_mark = in.U64("series");
  one.refuses_only_values = in.U8("reach") != 0;
}

Bytes EncodeCaseRow(const Case& one, const identity::RecordSecret& notes = {}) {
  if (!one.row) return "";
  Writer out;
  out.Vec32(EncodeRecordWithSecret(one.row->record, one.row->number, notes));
  out.Vec32(one.row->written).U64(one.keep_years);
  for (const bool flag : {one.row->is_restricted, one.is_suspended, one.may_return}) out.U8(flag ? 1 : 0);
  return out.Take();
}

Bytes SealCase(const VaultKey& key, const Case& one) {
  Writer out;
  out.U64(one.time_ms).Vec32(one.reason).Vec32(one.evidence).Vec32(one.origin).Vec32(one.source);
  out.Raw(EncodeCaseRow(one, EncodeRowNotes(one)));
  if (one.row && one.publication != 0) out.U64(one.publication);
  Bytes plain = out.Take();
  const WipeOnExit wipe(plain);
  return key.Seal(VaultKey::Sealed::kCase, one.id, plain);
}

absl::Status DecodeCase(ByteView plain, Case& one) {
  Reader in(plain, "case");
  one.time_ms = in.U64("time");
  for (std::string* const text : {&one.reason, &one.evidence, &one.origin, &one.source})
    *text = in.Vec32("text", 0, plain.size());
  if (!in.ok() || in.remaining() == 0) return in.ExpectEnd();
  ASSIGN_OR_RETURN(HeldRecord row, DecodeHeldRecord(in.Vec32("row", 0, plain.size())));
  DecodeRowNotes(row.secret, one);
  if (one.state != Case::kExample) one.objections = DecodeObjections(one.evidence);
  row.written = in.Vec32("number", 0, plain.size());
  row.office = one.office;
  one.keep_years = in.U64("years");
  for (bool* const flag : {&row.is_restricted, &one.is_suspended, &one.may_return})
    *flag = in.U8("flag") != 0;
  if (in.remaining() > 0) one.publication = in.U64("publication");
  one.row = std::make_shared<const HeldRecord>(std::move(row));
  return in.ExpectEnd();
}

// If the case would show a restricted record or an adoption to another office, it goes to the office that knows of them.
absl::StatusOr<OfficeId> OfficeOfCase(VaultWithSearch& vault, const Case& one) {
  if (one.record == kNoRecord) return vault.log().office();
  if (one.row || one.against == kNoRecord) return Filings(vault).OwnerOf(one.record);
  const absl::StatusOr<HeldRecord> against = vault.records().Record(one.against);
  if (!absl::IsNotFound(against.status())) RETURN_IF_ERROR(against.status());
  return Filings(vault).OwnerOf(against.ok() && IsKeptFromOthers(*against) ? one.against : one.record);
}

// A provisional suspension says nothing about a record, so it must not bring back the cases of a cleared one.
absl::StatusOr<bool> IsAboveSuspicion(VaultWithSearch& vault, RecordId id) {
  ASSIGN_OR_RETURN(const bool is_in_force, IsInForce(vault, id));
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
  if (is_in_force || version.standing != Standing::kValid) return is_in_force;
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault, id));
  return !suspension.causes.empty() && std::ranges::all_of(suspension.causes, &Cause::is_provisional);
}

bool StillHasDoubts(const HeldRecord& held, const Objections& doubts) {
  const std::vector<identity::Finding> now = DoubtsOfValues(held.record, held.AsRegistered());
  return std::ranges::all_of(doubts, [&](const Objection& doubt) {
    return std::ranges::any_of(now, [&](const identity::Finding& one) {
      return RepeatsObjection(
          Objection::OfDoubt(std::string(one.slot->name), identity::ReasonName(one.reason)), doubt);
    });
  });
}

absl::StatusOr<bool> HasInheritedCause(VaultWithSearch& vault, const Case& one) {
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault, one.record));
  return std::ranges::any_of(
      suspension.causes, [&](const Cause& cause) { return cause.duplicate && cause.source == one.source; });
}

}  // namespace

bool IsKeptFromOthers(const HeldRecord& held) {
  return IsRestricted(held) || held.former.is_confidential;
}

absl::StatusOr<bool> IsInForce(VaultWithSearch& vault, RecordId id) {
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
  ASSIGN_OR_RETURN(const bool is_suspended, vault.records().IsSuspended(version.attestation));
  return version.standing == Standing::kValid && !is_suspended;
}

Cases::Cases(VaultWithSearch& vault) : vault_(vault), database_(vault.storage().database()) {}

absl::StatusOr<uint64_t> Cases::MarkOf(const Case& one) {
  ASSIGN_OR_RETURN(const RecordIdentity record,
                   one.record == kNoRecord ? RecordIdentity() : vault_.records().IdentityOf(one.record));
  const OfficeId office = one.record == kNoRecord ? vault_.log().office() : kWholeAgency;
  return vault_.key().NumberHash(
      fmt::format("case {} {} {} {}\n{}\n", office, record, one.reason, one.evidence, one.source) +
      EncodeCaseRow(one));
}

absl::StatusOr<std::optional<Case::State>> Cases::StateOf(const Case& one) {
  ASSIGN_OR_RETURN(const uint64_t mark, MarkOf(one));
  return database_.Integer<Case::State>("SELECT state FROM cases WHERE mark = ?", mark);
}

absl::StatusOr<std::optional<Case>> Cases::FindEqual(const Case& one) {
  ASSIGN_OR_RETURN(const uint64_t mark, MarkOf(one));
  ASSIGN_OR_RETURN(const auto id, database_.Integer("SELECT id FROM cases WHERE mark = ?", mark));
  if (!id) return std::nullopt;
  return Read(*id);
}

absl::Status Cases::Open(const Case& one) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(const uint64_t mark, MarkOf(one));
  ASSIGN_OR_RETURN(const auto known, database_.Integer("SELECT id FROM cases WHERE mark = ?", mark));
  if (known) {
    // Accepting a row from release 0.5.0 would empty the attributes that its source does not map.
    absl::StatusOr<Case> same = Read(*known);
    if (same.ok() && same->state == Case::kOpen && same->unmapped != one.unmapped) {
      std::tie(same->unmapped, same->ground) = std::tie(one.unmapped, one.ground);
      RETURN_IF_ERROR(
          database_.Run("UPDATE cases SET sealed = ? WHERE id = ?", SealCase(vault_.key(), *same), *known));
    }
    return transaction.Commit();
  }
  Case stored = one;
  ASSIGN_OR_RETURN(stored.office, OfficeOfCase(vault_, one));
  std::optional<uint64_t> number;
  if (one.row) number = vault_.hashes().NumberKey(*one.row->record.type, one.row->number, stored.office);
  ASSIGN_OR_RETURN(const std::vector<Case> earlier, number ? WithNumber(*number) : std::vector<Case>());
  for (const Case& old : earlier) {
    if (old.state == Case::kDismissed || one.state == Case::kDismissed) continue;
    if (old.row && identity::SeriesOf(old.row->record) != identity::SeriesOf(one.row->record)) continue;
    const Source& acting = vault_.log().author().source;
    const bool has_same_source =
        old.source == one.source || (one.source == acting.name && acting.HasName(old.source));
    if (has_same_source && old.office == stored.office) RETURN_IF_ERROR(Remove(old.id));
  }
  RETURN_IF_ERROR(Insert(stored, mark, number));
  return transaction.Commit();
}

absl::Status Cases::Insert(Case& one, uint64_t mark, std::optional<uint64_t> number) {
  RETURN_IF_ERROR(RefuseProgramsWithoutSources(database_));
  ASSIGN_OR_RETURN(const std::optional<uint64_t> last, Settings(database_).Number(kLastCase));
  one.id = last.value_or(0) + 1;
  one.time_ms = NowMs();
  RETURN_IF_ERROR(Settings(database_).Set(kLastCase, one.id));
  const bool expires = one.row || one.state == Case::kExample;
  return database_.Run("INSERT INTO cases VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", one.id, mark, number,
                       one.record, one.against, one.office, uint64_t{one.state},
                       expires ? one.time_ms + kHeldRowLastsMs : uint64_t{INT64_MAX},
                       SealCase(vault_.key(), one));
}

absl::StatusOr<uint64_t> Cases::AddExample(Case one) {
  one.state = Case::kExample;
  ASSIGN_OR_RETURN(one.office, OfficeOfCase(vault_, one));
  std::optional<uint64_t> number;
  if (one.row) number = vault_.hashes().NumberKey(*one.row->record.type, one.row->number, one.office);
  RETURN_IF_ERROR(Insert(one, /*mark=*/0, number));
  return one.id;
}

absl::StatusOr<std::optional<Case>> Cases::Example(uint64_t id) {
  const absl::StatusOr<Case> one = Read(id);
  if (absl::IsNotFound(one.status())) return std::nullopt;
  RETURN_IF_ERROR(one.status());
  if (one->record == kNoRecord) return *one;
  ASSIGN_OR_RETURN(const RecordId newest, vault_.records().NewestVersionOf(one->record));
  return newest == one->record ? std::optional(*one) : std::nullopt;
}

absl::StatusOr<uint64_t> Cases::QuestionOfSource(const Case& question, const identity::RecordType& type,
                                                 OfficeId office) {
  ASSIGN_OR_RETURN(
      const std::vector<uint64_t> ids,
      database_.Integers("SELECT id FROM cases WHERE state = 0 AND office = ? AND record + 0 = 0 "
                         "AND number + 0 IS NULL",
                         office));
  for (const uint64_t id : ids) {
    ASSIGN_OR_RETURN(const Case one, Read(id));
    if (one.reason == question.reason && one.source == question.source &&
        one.evidence.starts_with(std::string(type.name) + " "))
      return id;
  }
  return 0;
}

absl::StatusOr<std::vector<Case>> Cases::WithNumber(uint64_t key) {
  ASSIGN_OR_RETURN(const std::vector<uint64_t> ids, database_.Integers(sql::kCasesWithNumber, key));
  std::vector<Case> all;
  for (const uint64_t id : ids) {
    absl::StatusOr<Case> one = Read(id);
    if (absl::IsNotFound(one.status()) || (one.ok() && one->state == Case::kExample)) continue;
    ASSIGN_OR_RETURN(all.emplace_back(), std::move(one));
  }
  return all;
}

std::vector<uint64_t> Cases::KeysOf(const identity::RecordType& type, ByteView number,
                                    std::optional<OfficeId> office) {
  std::vector<uint64_t> keys;
  for (const OfficeId one : Filings(vault_).Lineage(type, office))
    keys.push_back(vault_.hashes().NumberKey(type, number, one));
  return keys;
}

// A name may contain a comma, but an unnamed source has none.
absl::StatusOr<SourceLinks> Cases::SameSources() {
  ASSIGN_OR_RETURN(
      const std::vector<uint64_t> ids,
      database_.Integers("SELECT id FROM cases WHERE state = 2 AND office = ? AND record + 0 = 0 "
                         "AND number + 0 IS NULL",
                         vault_.log().office()));
  SourceLinks links;
  for (const uint64_t id : ids) {
    ASSIGN_OR_RETURN(const Case one, Read(id));
    const size_t comma = IsUnnamed(one.evidence) ? one.evidence.find(", ") : one.evidence.rfind(", ");
    if (one.reason != kCaseOtherSource || comma == std::string::npos) continue;
    const std::string first = one.evidence.substr(0, comma), second = one.evidence.substr(comma + 2);
    links.insert(links.end(), {{first, second}, {second, first}});
  }
  return links;
}

absl::StatusOr<std::vector<uint64_t>> Cases::HeldNumbers() {
  return database_.Integers("SELECT number FROM cases WHERE number IS NOT NULL ORDER BY number");
}

absl::StatusOr<Case> Cases::Read(uint64_t id) {
  ASSIGN_OR_RETURN(Statement get, database_.UseWith("SELECT record, against, office, state, sealed FROM "
                                                    "cases WHERE id = ? AND (until > ? OR state = 1)",
                                                    id, NowMs()));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  if (!found) return NoOpenCase(id);
  Case one{.record = RecordId(get.Integer(0)),
           .against = RecordId(get.Integer(1)),
           .id = id,
           .office = OfficeId(get.Integer(2)),
           .state = static_cast<Case::State>(get.Integer(3))};
  std::optional<Bytes> plain = vault_.key().Unseal(VaultKey::Sealed::kCase, id, get.Blob(4));
  if (!plain) return absl::DataLossError(fmt::format("case {} was damaged or changed: restore a backup", id));
  const WipeOnExit wipe(*plain);
  RETURN_IF_ERROR(DecodeCase(*plain, one));
  return one;
}

// It also brings the case's records up to their newest versions.
absl::StatusOr<bool> Cases::WaitsForActor(Case& one) {
  const Actor& actor = vault_.log().actor();
  if (one.state != Case::kOpen || (!HasWholeVault(actor) && one.office != actor.office) ||
      (one.row && !MaySee(actor, *one.row)))
    return false;
  for (RecordId* const id : {&one.record, &one.against}) {
    if (*id == kNoRecord) continue;
    const RecordId then = *id;
    ASSIGN_OR_RETURN(*id, vault_.records().NewestVersionOf(*id));
    ASSIGN_OR_RETURN(const Access access, vault_.records().AccessTo(*id));
    // The case would show the names from before and after an adoption side by side.
    const auto was_adopted_since = [&] {
      const absl::StatusOr<HeldRecord> now = vault_.records().Record(*id);
      return now.ok() && !MayFollowFormerIdentity(actor, *now);
    };
    if (access != Access::kHidden && (*id == then || !was_adopted_since())) continue;
    if (id == &one.record || (one.row && (one.office != actor.office || actor.is_visiting))) return false;
    one.evidence = one.row ? one.reason : "";
    one.objections = DecodeObjections(one.evidence);
    *id = kNoRecord;  // The office's own record or row still needs an answer.
  }
  if (one.reason == kCaseReplacedDocuments) {
    ASSIGN_OR_RETURN(const RunMemory memory, MemoryOfQuestion(vault_, one));
    ASSIGN_OR_RETURN(const std::vector<RecordId> valid, DocumentsInForce(vault_, memory.replaced, 1));
    return !valid.empty();
  }
  if (one.row || one.record == kNoRecord || one.reason == kCaseSealedButFound) return true;
  // A clerk answers the other cases by acting on the record.
  const absl::StatusOr<HeldRecord> held = vault_.records().Record(one.record);
  if (absl::IsNotFound(held.status())) return false;
  RETURN_IF_ERROR(held.status());
  if (one.reason == kCaseReturnedRow) {
    ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault_, one.record));
    return held->standing == Standing::kValid && suspension.causes.contains(Cause::OfTable(one.source));
  }
  if (one.reason == kCaseUnsealed) return held->is_restricted;
  if (one.reason == kAdoptionLeftovers) {
    one.evidence = fmt::to_string(fmt::join(LeftoversOfAdoption(*held), ", "));
    return held->standing == Standing::kValid && !one.evidence.empty();
  }
  if (one.reason == "doubtful_value") {
    one.objections = DecodeObjections(one.evidence);
    if (!StillHasDoubts(*held, one.objections)) return false;
  }
  if (one.reason == kCaseDuplicateEnded && one.evidence == kDuplicateIsValid)
    return held->standing == Standing::kValid ? HasInheritedCause(vault_, one) : false;
  if ((one.reason == kCaseFraudulentBirth || one.reason == kCaseHolderDied ||
       one.reason == "repeats_ended") &&
      one.against != kNoRecord) {
    ASSIGN_OR_RETURN(const bool is_cleared, IsAboveSuspicion(vault_, one.against));
    ASSIGN_OR_RETURN(const std::optional<StoredNotice> death, NoticeStore(vault_).OfDeath(one.against));
    if (is_cleared && (!death || held->record.type->name == "death")) return false;
  }
  return IsInForce(vault_, one.record);
}

absl::StatusOr<Case> Cases::Get(uint64_t id) {
  ASSIGN_OR_RETURN(Case one, Read(id));
  ASSIGN_OR_RETURN(const bool waits, WaitsForActor(one));
  if (!waits) return NoOpenCase(id);
  RETURN_IF_ERROR(WithholdGrounds(vault_, one.objections));
  return one;
}

absl::StatusOr<std::vector<Case>> Cases::List(uint64_t after, size_t most) {
  const Actor& actor = vault_.log().actor();
  ASSIGN_OR_RETURN(
      const std::vector<uint64_t> ids,
      database_.Integers(
          "SELECT id FROM cases WHERE state = 0 AND office BETWEEN ? AND ? AND id + 0 > ? ORDER BY id + 0",
          actor.office, HasWholeVault(actor) ? uint64_t{INT64_MAX} : actor.office.value(), after));
  std::vector<Case> all;
  for (size_t i = 0; i < ids.size() && all.size() < most; ++i) {
    absl::StatusOr<Case> one = Get(ids[i]);
    if (absl::IsNotFound(one.status())) continue;
    ASSIGN_OR_RETURN(all.emplace_back(), std::move(one));
  }
  return all;
}

absl::Status Cases::Close(Case one, Case::State answer) {
  RETURN_IF_ERROR(vault_.log().CheckMayChange());
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(RefusalStore(database_, vault_.key()).RemoveNumberOfCase(one.id));
  // Only the row's values are destroyed. Its suspension and restriction still count if another source publishes the record.
  if (one.row) {
    one.values_mark = MarkOfValues(one.row->record);
    one.series_mark = MarkOfSeries(one.row->record);
    one.refuses_only_values = !IsGraveGround(vault_.log().author().why.ground);
    one.row = std::make_shared<const HeldRecord>(HeldRecord{.number = one.row->number,
                                                            .record = identity::Record(*one.row->record.type),
                                                            .is_restricted = one.row->is_restricted});
  }
  RETURN_IF_ERROR(database_.Run("UPDATE cases SET state = ?, sealed = ? WHERE id = ?", uint64_t{answer},
                                SealCase(vault_.key(), one), one.id));
  RETURN_IF_ERROR(
      vault_.log()
          .Append({Act::kSettle, IdRanges::Span(one.record, one.record == kNoRecord ? 0 : 1),
                   fmt::format("case {}: {}", one.id, answer == Case::kAccepted ? "accepted" : "dismissed")})
          .status());
  RETURN_IF_ERROR(transaction.Commit());
  return database_.PurgeDeleted();
}

absl::Status Cases::Withdraw(const Case& one) {
  ASSIGN_OR_RETURN(const uint64_t mark, MarkOf(one));
  return database_.Run("DELETE FROM cases WHERE mark = ?", mark);
}

// The row of a case must not keep the names from before an adoption.
absl::Status Cases::DeleteSupersededRows(uint64_t key, const std::string& source, const HeldRecord& now) {
  RETURN_IF_ERROR(database_.Run("DELETE FROM cases WHERE number = ? AND state + 0 = 3", key));
  ASSIGN_OR_RETURN(const std::vector<Case> all, WithNumber(key));
  for (const Case& one : all) {
    if (one.state == Case::kDismissed) continue;
    if (one.row && one.state == Case::kOpen && one.reason == kConflict && one.record != kNoRecord &&
        one.source != source && !now.is_adoption) {
      identity::Record row = one.row->record;
      MergeRow(now, {.name = one.source, .unmapped = one.unmapped}, row);
      if (row.values != now.record.values) continue;
    }
    RETURN_IF_ERROR(Remove(one.id));
  }
  return absl::OkStatus();
}

absl::Status Cases::ForgetRefusals(const HeldRecord& row) {
  for (const uint64_t key : KeysOf(*row.record.type, row.number, row.office)) {
    ASSIGN_OR_RETURN(const std::vector<Case> all, WithNumber(key));
    for (const Case& one : all) {
      if (one.state == Case::kDismissed && one.IsOfSeries(row.record)) RETURN_IF_ERROR(Remove(one.id));
    }
  }
  return absl::OkStatus();
}

// A later run may have repeated a new row's suspension, which only the case remembers.
absl::Status Cases::EndRowsOf(uint64_t publication) {
  ASSIGN_OR_RETURN(const auto ids,
                   database_.Integers("SELECT id FROM cases WHERE state = 0 AND number IS NOT NULL"));
  for (const uint64_t id : ids) {
    const absl::StatusOr<Case> one = Read(id);
    if (!absl::IsNotFound(one.status())) RETURN_IF_ERROR(one.status());
    if (one.ok() && one->publication == publication && (!one->is_suspended || one->reason == kConflict))
      RETURN_IF_ERROR(Remove(id));
  }
  return absl::OkStatus();
}

absl::Status Cases::Erase(const IdRanges& versions) {
  // A held row may be the erased person's, so it goes too, unless it carries a decision.
  for (const auto& [first, last] : versions.ranges()) {
    ASSIGN_OR_RETURN(const auto ids,
                     database_.Integers("SELECT id FROM cases WHERE against BETWEEN ? AND ?", first, last));
    for (const uint64_t id : ids) {
      const absl::StatusOr<Case> one = Read(id);
      if (one.ok() && one->row &&
          (one->is_suspended || one->row->is_restricted || one->state == Case::kDismissed))
        RETURN_IF_ERROR(database_.Run("UPDATE cases SET against = 0 WHERE id = ?", id));
    }
  }
  // The documents of a forged birth must still come before a clerk when that is erased.
  for (const SqlText sql :
       SqlList{"UPDATE cases SET against = 0 WHERE against BETWEEN ?1 AND ?2 AND number IS NULL",
               "DELETE FROM cases WHERE record BETWEEN ?1 AND ?2 OR against BETWEEN ?1 AND ?2",
               "DELETE FROM cases WHERE number IN (SELECT number FROM records WHERE id BETWEEN ?1 AND ?2)"}) {
    for (const auto& [first, last] : versions.ranges()) RETURN_IF_ERROR(database_.Run(sql, first, last));
  }
  return absl::OkStatus();
}

absl::Status Cases::EndRowsWithNumber(uint64_t key) {
  return database_.Run("DELETE FROM cases WHERE number = ? AND state + 0 <> 1", key);
}

absl::Status Cases::EndRowsPublishedFrom(RecordId first) {
  return database_.Run(
      "DELETE FROM cases WHERE state + 0 <> 1 AND number IN (SELECT number FROM records WHERE id >= ? AND "
      "replaces + 0 IS NULL AND EXISTS (SELECT 1 FROM cases))",
      first);
}

absl::Status Cases::HandOverCasesOf(RecordId version, OfficeId to) {
  return database_.Run("UPDATE cases SET office = ?2 WHERE record = ?1", version, to);
}

absl::Status Cases::HandOverRows(OfficeId from, OfficeId to) {
  return database_.Run(
      "UPDATE cases SET office = ?2 WHERE office = ?1 AND record = 0 AND (number IS NOT NULL OR state <> 0)",
      from, to);
}

absl::Status RemoveExpiredCases(Database& database, uint64_t now_ms) {
  RETURN_IF_ERROR(database.Run(
      "UPDATE cases SET until = 9223372036854775807 WHERE until <= ? AND state + 0 = 1", now_ms));
  return database.Run("DELETE FROM cases WHERE until <= ?", now_ms);
}

absl::Status Cases::TakeOver(VaultWithSearch& source, const MergedVault& merged) {
  Cases other(source);
  RETURN_IF_ERROR(AddCaseTable(other.database_));
  ASSIGN_OR_RETURN(const auto ids, other.database_.Integers("SELECT id FROM cases ORDER BY id"));
  const OfficeLog::As as(vault_.log(), {{.kind = Actor::Kind::kConnector, .office = merged.office}});
  for (const uint64_t id : ids) {
    absl::StatusOr<Case> one = other.Read(id);
    if (absl::IsNotFound(one.status())) continue;
    RETURN_IF_ERROR(one.status());
    // TakeOverRunMemories opens these anew.
    if (one->reason == kCasePastLimit || one->reason == kCaseReplacedDocuments || one->reason == kCaseDoubt)
      continue;
    for (RecordId* const record : {&one->record, &one->against}) {
      if (*record != kNoRecord) *record += merged.offset;
    }
    if (one->publication != 0) one->publication += merged.number << kMergedShift;
    RETURN_IF_ERROR(Open(*one));
  }
  return absl::OkStatus();
}

absl::Status NoOpenCase(uint64_t id) {
  return WithReason(absl::NotFoundError(fmt::format(
                        "this office has no open case {}: `symbolon records cases` lists them", id)),
                    "waits_no_more");
}

absl::StatusOr<KnownSources> KnownSourcesOf(VaultWithSearch& vault, const identity::RecordType& type) {
  ASSIGN_OR_RETURN(SourceLinks same, Cases(vault).SameSources());
  return RowSources(vault).Known(type, std::move(same));
}

}  // namespace symbolon::office
