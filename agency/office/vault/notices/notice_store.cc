#include "office/vault/notices/notice_store.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "ledger/entries/batch.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/log/office_log.h"
#include "office/vault/notices/notice_matches.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/records/causes.h"

namespace symbolon::office {
namespace {

constexpr size_t kLongestStoredText = 1 << 20;
constexpr char kRestoredBelow[] = "restored below", kStatusBatchesBack[] = "status batches back";

std::string NextText(Reader& in) {
  return std::string(in.Vec32("text", 0, kLongestStoredText));
}

// It needs no key: a thread is a random number.
uint64_t MarkOfThread(const std::string& partner, uint64_t thread) {
  const Digest hash = Sha256(fmt::format("{} {}", partner, thread));
  return Reader(View(hash), "hash").U64("mark") >> 1;
}

}  // namespace

NoticeStore::NoticeStore(VaultWithRecords& vault) : vault_(vault), database_(vault.storage().database()) {}

absl::StatusOr<RecordId> NoticeStore::Position(const std::string& walk) {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> id, Settings(database_).Number("walk " + walk));
  return RecordId(id.value_or(1));
}

absl::Status NoticeStore::SetPosition(const std::string& walk, RecordId id) {
  return Settings(database_).Set("walk " + walk, id.value());
}

absl::StatusOr<Bytes> StoredPartnerList(VaultWithRecords& vault) {
  return vault.storage().SealedSetting("partners", VaultKey::Sealed::kPartners);
}

absl::StatusOr<std::string> LastNoticesFolder(VaultWithRecords& vault) {
  ASSIGN_OR_RETURN(const auto folder, Settings(vault.storage().database()).Get("notices folder"));
  return folder.value_or("");
}

absl::Status SetLastNoticesFolder(VaultWithRecords& vault, const std::string& folder) {
  return Settings(vault.storage().database()).Set("notices folder", folder);
}

absl::Status StorePartnerList(VaultWithRecords& vault, ByteView all) {
  return vault.storage().SetSealedSetting("partners", VaultKey::Sealed::kPartners, all);
}

// It stops at a batch that is on its way, whose ids other records may get.
absl::Status NoticeStore::ReadBatchTypes() {
  while (true) {
    ASSIGN_OR_RETURN(const RecordId from, Position("types"));
    Rows rows{2};
    RecordId next = from;
    ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT first, count, signed, receipt IS NULL FROM batches "
                                                  "WHERE first >= ? ORDER BY first LIMIT 10000"));
    for (get.Bind(0, from);; next = RecordId(get.Integer(0)) + get.Integer(1)) {
      ASSIGN_OR_RETURN(const bool more, get.Step());
      if (!more || get.Integer(3) != 0) break;
      ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(get.Blob(2)));
      rows.Add(get.Integer(0)).Add(uint64_t{batch.header.record_type});
    }
    get.Restart();
    if (next == from) return absl::OkStatus();
    ASSIGN_OR_RETURN(Transaction transaction, Begin());
    ASSIGN_OR_RETURN(const RecordId now, Position("types"));
    if (now != from) continue;  // another program has read them
    RETURN_IF_ERROR(database_.Insert("typed_batches", rows));
    RETURN_IF_ERROR(SetPosition("types", next));
    RETURN_IF_ERROR(transaction.Commit());
  }
}

absl::StatusOr<std::optional<AttestedBatch>> NoticeStore::NextOfType(const identity::RecordType& type,
                                                                     RecordId from) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.Use(
          "SELECT first, count FROM typed_batches JOIN batches USING (first) WHERE type = ?1 AND first + "
          "count > ?2 AND "
          "first >= coalesce((SELECT max(first) FROM batches WHERE first <= ?2), 0) ORDER BY first LIMIT 1"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, uint64_t{type.type}).Bind(1, from).Step());
  if (!found) return std::nullopt;
  const RecordId first = std::max(from, RecordId(get.Integer(0)));
  return AttestedBatch{first, static_cast<uint32_t>(RecordId(get.Integer(0)) + get.Integer(1) - first)};
}

absl::StatusOr<StoredNotice> NoticeStore::Get(uint64_t id) {
  ASSIGN_OR_RETURN(Statement get,
                   database_.Use("SELECT record, due, keep_until, head, content FROM notices WHERE id = ?"));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, id).Step());
  if (!found)
    return WithReason(absl::NotFoundError(fmt::format("there is no notice {}: symbolon notices list", id)),
                      "no_such_notice");
  const Bytes head = vault_.key().Unseal(VaultKey::Sealed::kNotice, id, get.Blob(3)).value_or("");
  Reader in(head, "notice in the vault");
  StoredNotice notice{id,
                      in.U64("time"),
                      NextText(in),
                      NextText(in),
                      in.U8("is corrected") != 0,
                      get.Integer(1),
                      RecordId(in.U64("compared")),
                      RecordId::From(get.MaybeInteger(0)),
                      in.U64("values"),
                      NextText(in),
                      in.U64("thread"),
                      in.U64("sequence"),
                      NextText(in),
                      AttestationNumber(in.U64("attestation")),
                      get.Integer(2)};
  if (!in.ExpectEnd().ok())
    return absl::DataLossError(
        fmt::format("notice {} was damaged or changed: restore a backup of the vault", id));
  Bytes content = vault_.key().Unseal(VaultKey::Sealed::kNoticeContent, id, get.Blob(4)).value_or("");
  const WipeOnExit wipe(content);
  Reader rest(content, "notice in the vault");
  notice.presentation = NextText(rest);
  notice.passport = NextText(rest);
  return notice;
}

absl::StatusOr<std::optional<StoredNotice>> NoticeStore::OfThread(const std::string& partner,
                                                                  uint64_t thread) {
  ASSIGN_OR_RETURN(const auto ids, database_.Integers("SELECT id FROM notices WHERE mark = ? ORDER BY id",
                                                      MarkOfThread(partner, thread)));
  if (ids.empty()) return std::nullopt;
  return Get(ids[0]);
}

absl::StatusOr<std::optional<StoredNotice>> NoticeStore::OfDeath(RecordId record) {
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(record));
  for (const RecordId version : versions) {
    ASSIGN_OR_RETURN(const auto ids, database_.Integers("SELECT id FROM notices WHERE record = ?", version));
    if (!ids.empty()) return Get(ids[0]);
  }
  return std::nullopt;
}

absl::Status NoticeStore::Put(StoredNotice& notice) {
  if (notice.id == 0) {
    ASSIGN_OR_RETURN(const auto next, database_.Integers("SELECT coalesce(max(id), 0) + 1 FROM notices"));
    notice.id = next.at(0);
  }
  Writer out;
  out.U64(notice.time_ms)
      .Vec32(notice.type)
      .Vec32(notice.status)
      .U8(notice.is_corrected ? 1 : 0)
      .U64(notice.compared_below.value())
      .U64(notice.values);
  out.Vec32(notice.partner)
      .U64(notice.thread)
      .U64(notice.sequence)
      .Vec32(notice.network)
      .U64(notice.attestation.value());
  Bytes plain = Writer().Vec32(notice.presentation).Vec32(notice.passport).Take();
  const WipeOnExit wipe(plain);
  const Bytes head = vault_.key().Seal(VaultKey::Sealed::kNotice, notice.id, out.bytes());
  const Bytes content = vault_.key().Seal(VaultKey::Sealed::kNoticeContent, notice.id, plain);
  return database_.Run(
      "INSERT INTO notices VALUES (?, ?, ?, ?, ?, ?, NULLIF(?, x'')) ON CONFLICT (id) DO "
      "UPDATE SET record = excluded.record, due = excluded.due, "
      "keep_until = excluded.keep_until, head = excluded.head, content = excluded.content",
      notice.id, notice.record, notice.record ? 0 : MarkOfThread(notice.partner, notice.thread),
      notice.due_ms, notice.keep_until_ms, head,
      ByteView(content).substr(0, notice.presentation.empty() ? 0 : content.size()));
}

absl::StatusOr<std::vector<uint64_t>> NoticeStore::Due(uint64_t until_ms, uint64_t after, uint64_t most,
                                                       uint64_t too_late_ms) {
  return database_.Integers(
      "SELECT id FROM notices WHERE (due <= ? OR due BETWEEN ? AND ?) AND id + 0 > ? ORDER BY id + 0 LIMIT ?",
      until_ms, too_late_ms, kNeverDue - 1, after, most);
}

absl::StatusOr<std::vector<uint64_t>> NoticeStore::Waiting(std::optional<OfficeId> office, uint64_t most,
                                                           uint64_t after) {
  if (!office)
    return database_.Integers(
        "SELECT DISTINCT notice FROM notice_tasks WHERE notice > ? ORDER BY notice LIMIT ?", after, most);
  return database_.Integers(
      "SELECT notice FROM notice_tasks WHERE office BETWEEN ?1 AND ?1 AND notice + 0 > ?3 ORDER BY office, "
      "notice LIMIT ?2",
      office, most, after);
}

absl::StatusOr<std::vector<uint64_t>> NoticeStore::Newest(uint64_t most, uint64_t before) {
  return database_.Integers("SELECT id FROM notices WHERE id < ? ORDER BY id DESC LIMIT ?", before, most);
}

absl::StatusOr<std::set<OfficeId>> NoticeStore::Tasks(uint64_t notice) {
  ASSIGN_OR_RETURN(const auto offices,
                   database_.Integers<OfficeId>("SELECT office FROM notice_tasks WHERE notice = ?", notice));
  return std::set(offices.begin(), offices.end());
}

absl::Status NoticeStore::AddTask(uint64_t notice, OfficeId office) {
  return database_.Run("INSERT INTO notice_tasks VALUES (?, ?) ON CONFLICT DO NOTHING", notice, office);
}

absl::Status NoticeStore::SetTasks(uint64_t notice, const std::set<OfficeId>& offices) {
  RETURN_IF_ERROR(database_.Run("DELETE FROM notice_tasks WHERE notice = ?", notice));
  for (const OfficeId office : offices) RETURN_IF_ERROR(AddTask(notice, office));
  return absl::OkStatus();
}

absl::StatusOr<std::vector<DeathMark>> NoticeStore::MarksBy(uint64_t notice) {
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, SuspendedBy(vault_, {Cause::kDeath, notice}));
  std::vector<DeathMark> all;
  all.reserve(ids.size());
  for (const RecordId id : ids) all.push_back({id, notice});
  return all;
}

absl::StatusOr<std::vector<DeathMark>> NoticeStore::MarksOf(RecordId record) {
  ASSIGN_OR_RETURN(record, vault_.records().NewestVersionOf(record));
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault_, record));
  std::vector<DeathMark> all;
  for (const Cause& cause : suspension.causes) {
    if (cause.kind == Cause::kDeath) all.push_back({record, cause.notice});
  }
  return all;
}

absl::StatusOr<std::vector<Dispatch>> NoticeStore::ReadDispatches(const std::string& where,
                                                                  const std::vector<uint64_t>& parameters) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.Use(SqlText::Intern(
          "SELECT id, record, office, state, head, hint, is_stale FROM dispatches WHERE " + where)));
  for (size_t i = 0; i < parameters.size(); ++i) get.Bind(static_cast<int>(i), parameters[i]);
  for (std::vector<Dispatch> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    const uint64_t id = get.Integer(0);
    const Bytes head = vault_.key().Unseal(VaultKey::Sealed::kDispatch, id, get.Blob(4)).value_or("");
    Reader in(head, "notice in the vault");
    all.push_back({id, RecordId(get.Integer(1)), OfficeId(get.Integer(2)), NextText(in), in.U64("thread"),
                   static_cast<Dispatch::State>(get.Integer(3)), in.U64("time"), in.U64("sequence"),
                   NextText(in), in.U64("due"), RecordId(in.U64("checked")), RecordId(in.U64("left")),
                   NextText(in), NextText(in),
                   vault_.key().Unseal(VaultKey::Sealed::kDispatchHint, id, get.Blob(5)).value_or(""),
                   get.Integer(6) != 0});
    if (!in.ExpectEnd().ok())
      return absl::DataLossError("a notice was damaged or changed: restore a backup of the vault");
  }
}

absl::StatusOr<std::vector<Dispatch>> NoticeStore::DispatchesOf(RecordId record) {
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(record));
  std::vector<Dispatch> all;
  for (const RecordId id : versions) {
    ASSIGN_OR_RETURN(const auto some, ReadDispatches("record = ?", {id.value()}));
    all.insert(all.end(), some.begin(), some.end());
  }
  return all;
}

absl::StatusOr<std::vector<Dispatch>> NoticeStore::Dispatches(Dispatch::State state,
                                                              std::optional<OfficeId> office, uint64_t most,
                                                              uint64_t after) {
  return ReadDispatches(
      "state = ? AND office BETWEEN ? AND ? AND id + 0 > ? ORDER BY id + 0 LIMIT ?",
      {state, Untyped(office).value_or(0), Untyped(office).value_or(INT64_MAX), after, most});
}

absl::StatusOr<std::vector<Dispatch>> NoticeStore::StaleDispatches() {
  return ReadDispatches("is_stale = 1", {});
}

absl::Status NoticeStore::Put(Dispatch& dispatch) {
  if (dispatch.id == 0) {
    ASSIGN_OR_RETURN(const auto next, database_.Integers("SELECT coalesce(max(id), 0) + 1 FROM dispatches"));
    dispatch.id = next.at(0);
  }
  Writer out;
  out.Vec32(dispatch.partner)
      .U64(dispatch.thread)
      .U64(dispatch.time_ms)
      .U64(dispatch.sequence)
      .Vec32(dispatch.kind)
      .U64(dispatch.due_ms)
      .U64(dispatch.checked_below.value())
      .U64(dispatch.left.value());
  const Bytes head = vault_.key().Seal(VaultKey::Sealed::kDispatch, dispatch.id,
                                       out.Vec32(dispatch.answer).Vec32(dispatch.problem).bytes());
  const Bytes hint = vault_.key().Seal(VaultKey::Sealed::kDispatchHint, dispatch.id, dispatch.passport);
  RETURN_IF_ERROR(Remove(dispatch));
  return database_.Run("INSERT INTO dispatches VALUES (?, ?, ?, ?, ?, ?, ?)", dispatch.id, dispatch.record,
                       dispatch.office, uint64_t{dispatch.state}, uint64_t{dispatch.is_stale}, head, hint);
}

absl::Status NoticeStore::Remove(const Dispatch& dispatch) {
  return database_.Run("DELETE FROM dispatches WHERE id = ?", dispatch.id);
}

absl::StatusOr<bool> NoticeStore::WasRestored() {
  return Settings(database_).Has(kRestoredBelow);
}

absl::StatusOr<bool> NoticeStore::IsFromBackup(RecordId record) {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> below, Settings(database_).Number(kRestoredBelow));
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(record));
  return std::ranges::min(versions) < RecordId(below.value_or(0));
}

// Each lost batch has a hold for ever, unless an earlier release has revoked it. So the count only grows.
absl::StatusOr<uint64_t> NoticeStore::LostStatusBatches() {
  RETURN_IF_ERROR(ReadBatchTypes());
  ASSIGN_OR_RETURN(
      const auto entries,
      database_.Integers(
          "SELECT entry FROM holds WHERE type = ?1 UNION SELECT entry FROM batches WHERE length(receipt) = 0 "
          "AND (SELECT count(*) FROM typed_batches WHERE type = ?1 AND first = batches.first) > 0",
          identity::FindRecordType("protection_status")->type));
  return entries.size();
}

absl::StatusOr<bool> NoticeStore::HasLostRefugeeData() {
  ASSIGN_OR_RETURN(const uint64_t lost, LostStatusBatches());
  ASSIGN_OR_RETURN(const std::optional<uint64_t> back, Settings(database_).Number(kStatusBatchesBack));
  if (lost > back.value_or(0)) return true;
  ASSIGN_OR_RETURN(const bool was_restored, WasRestored());
  if (!was_restored) return false;
  ASSIGN_OR_RETURN(const std::vector<std::string> additions, ProtectedPeople(vault_).LostAdditions());
  return !additions.empty();
}

absl::Status NoticeStore::NoteRefugeeDataReentered() {
  ASSIGN_OR_RETURN(const uint64_t lost, LostStatusBatches());
  RETURN_IF_ERROR(ProtectedPeople(vault_).NoteAdditionsAreBack());
  return Settings(database_).Set(kStatusBatchesBack, lost);
}

// Since the backup, a released notice may have left or been held back.
absl::Status NoticeStore::NoteRestored() {
  ASSIGN_OR_RETURN(std::vector<Dispatch> released, Dispatches(Dispatch::kOnItsWay, std::nullopt, INT64_MAX));
  for (Dispatch& dispatch : released) {
    dispatch.state = Dispatch::kWaits;
    dispatch.left = dispatch.record;
    dispatch.answer = kVaultRestored;
    dispatch.passport = dispatch.problem = "";
    RETURN_IF_ERROR(Put(dispatch));
  }
  ASSIGN_OR_RETURN(const RecordId next, vault_.records().NextId());
  return Settings(database_).Set(kRestoredBelow, next.value());
}

absl::Status NoticeStore::TakeOver(const WritePermit& /*permit*/, VaultWithRecords& source,
                                   const MergedVault& merged) {
  NoticeStore other(source);
  std::map<uint64_t, uint64_t> ids;
  ASSIGN_OR_RETURN(const auto all, other.database_.Integers("SELECT id FROM notices ORDER BY id"));
  for (const uint64_t id : all) {
    ASSIGN_OR_RETURN(StoredNotice notice, other.Get(id));
    ASSIGN_OR_RETURN(const std::set<OfficeId> tasks, other.Tasks(id));
    notice.id = 0;
    notice.compared_below = kNoRecord;
    if (notice.record) *notice.record += merged.offset;
    RETURN_IF_ERROR(Put(notice));
    RETURN_IF_ERROR(NoticeMatches(vault_).Demand(notice.id));
    ASSIGN_OR_RETURN(const std::vector<RecordId> shown, NoticeMatches(source).Of(id));
    for (const RecordId version : shown) {
      ASSIGN_OR_RETURN(const RecordIdentity record, source.records().IdentityOf(version));
      RETURN_IF_ERROR(NoticeMatches(vault_).Add(notice.id, record + merged.offset, tasks.empty()).status());
    }
    ids[id] = notice.id;
    if (!tasks.empty()) RETURN_IF_ERROR(SetTasks(notice.id, {merged.office}));
  }
  for (const auto& [before, now] : ids) {
    ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, other.MarksBy(before));
    for (const DeathMark& mark : marks) {
      ASSIGN_OR_RETURN(const RecordIdentity record, source.records().IdentityOf(mark.id));
      RETURN_IF_ERROR(AddMergedDeathCause(database_, record + merged.offset, now));
    }
  }
  ASSIGN_OR_RETURN(std::vector<Dispatch> dispatches, other.ReadDispatches("id > 0", {}));
  for (Dispatch& dispatch : dispatches) {
    dispatch.id = 0;
    dispatch.checked_below = kNoRecord;
    dispatch.record += merged.offset;
    if (dispatch.left != kNoRecord) dispatch.left += merged.offset;
    dispatch.office = merged.office;
    RETURN_IF_ERROR(Put(dispatch));
  }
  ASSIGN_OR_RETURN(const std::optional<uint64_t> restored, Settings(other.database_).Number(kRestoredBelow));
  return restored ? Settings(database_).Set(kRestoredBelow, *restored + merged.offset) : absl::OkStatus();
}

absl::StatusOr<bool> IsDeceased(VaultWithRecords& vault, RecordId id) {
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault, id));
  return HasCause(suspension.causes, Cause::kDeath);
}

}  // namespace symbolon::office
