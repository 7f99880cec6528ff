// How versions end: they are revoked, replaced or erased, or their retention is over.

#include <map>
#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/cases/cases.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/notices/notice_upkeep.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/outbox/ledger_outbox.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/retention.h"
#include "office/vault/search/people_index.h"
#include "office/vault/search/search_index.h"
#include "office/vault/sources/publications.h"
#include "office/vault/staff/drafts.h"
#include "office/vault/writing/expired_items.h"
#include "office/vault/writing/record_writer.h"
#include "office/vault/writing/record_writer_filings.h"

namespace symbolon::office {

absl::Status RecordWriter::SetStanding(const std::vector<RecordId>& ids, Standing standing) {
  if (ids.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  std::vector<RecordId> decided;
  const bool gives_ground =
      standing == Standing::kToRevoke && log_.author().publication == 0 && !log_.why().ground.empty();
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const bool is_set, UpdateStanding(id, standing));
    ASSIGN_OR_RETURN(const Ending before,
                     !is_set && gives_ground ? Publications(vault_).EndingOf(id) : Ending::kByClerk);
    // Only the log keeps a ground, and fraud may be found after the revocation.
    ASSIGN_OR_RETURN(const bool adds_fraud,
                     !is_set && gives_ground ? IsFraudNew(vault_, id, vault_.log().why().ground) : false);
    if (is_set || before != Ending::kByClerk || adds_fraud) decided.push_back(id);
  }
  // Also one that a table has revoked already: undoing that table must not bring it back.
  if (standing == Standing::kToRevoke) RETURN_IF_ERROR(Publications(vault_).Note(RecordEvent::kRevoked, ids));
  if (standing == Standing::kValid) RETURN_IF_ERROR(Publications(vault_).ForgetRevocations(decided));
  const Act act = standing == Standing::kValid     ? Act::kWithdraw
                  : standing == Standing::kToErase ? Act::kErase
                                                   : Act::kRevoke;
  if (!decided.empty()) RETURN_IF_ERROR(log_.Add({act, IdRanges::Of(decided)}));
  return transaction.Commit();
}

absl::Status RecordWriter::Erase(const std::vector<RecordId>& ids) {
  std::vector<RecordId> valid, ended;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const Version version, records_.Get(id));
    (version.standing == Standing::kEnded ? ended : valid).push_back(id);
  }
  RETURN_IF_ERROR(SetStanding(valid, Standing::kToErase));
  return EraseEnded(ended);
}

absl::Status RecordWriter::EraseEnded(const std::vector<RecordId>& ids) {
  if (ids.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(log_.Add({Act::kErase, IdRanges::Of(ids)}));
  RETURN_IF_ERROR(EraseWhatOutlastsExpiry(ids));
  RETURN_IF_ERROR(DestroyWithReasons(ids));
  RETURN_IF_ERROR(transaction.Commit());
  return database_.PurgeDeleted();
}

absl::Status RecordWriter::SetDone(const std::vector<DueChange>& changes) {
  std::map<Standing, std::vector<RecordId>> ids;
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  for (const DueChange& change : changes) {
    ASSIGN_OR_RETURN(const Version version, records_.Get(change.id));
    ids[version.standing].push_back(change.id);
    RETURN_IF_ERROR(database_.Run("UPDATE records SET standing = 4 WHERE id = ?", change.id));
    RETURN_IF_ERROR(ClearUndecided(change.id));
    RETURN_IF_ERROR(LedgerOutbox(vault_).MarkListDue(change.id));
  }
  // The others were logged when they were decided.
  if (ids.contains(Standing::kValid))
    RETURN_IF_ERROR(log_.Add({Act::kRevoke, IdRanges::Of(ids[Standing::kValid])}));
  const bool erases = ids.contains(Standing::kToErase) || ids.contains(Standing::kToReplace);
  RETURN_IF_ERROR(EraseWhatOutlastsExpiry(ids[Standing::kToErase]));
  RETURN_IF_ERROR(DestroyWithReasons(ids[Standing::kToErase]));
  // The next version has all that is still needed of a record that was replaced. Its reasons go with that one.
  RETURN_IF_ERROR(Destroy(ids[Standing::kToReplace]));
  RETURN_IF_ERROR(transaction.Commit());
  return erases ? database_.PurgeDeleted() : absl::OkStatus();
}

absl::Status RecordWriter::ExtendRetention(const std::vector<RecordId>& ids, uint64_t years) {
  if (ids.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  for (const RecordId id : ids) {
    RETURN_IF_ERROR(records_.CheckMayChange(id));
    ASSIGN_OR_RETURN(const RecordId newest, records_.NewestVersionOf(id));
    ASSIGN_OR_RETURN(uint64_t until_ms, records_.KeepUntil(newest));
    ASSIGN_OR_RETURN(until_ms, Retention(vault_).Extended(id, until_ms, years * kMsPerYear));
    RETURN_IF_ERROR(Retention(vault_).SetDate(id, until_ms));
  }
  RETURN_IF_ERROR(log_.Add({Act::kSetRetention, IdRanges::Of(ids), fmt::format("{} years", years)}));
  return transaction.Commit();
}

absl::StatusOr<uint64_t> RecordWriter::EraseExpired(uint64_t now_ms) {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> next_ms, database_.Integer(kNextExpiry));
  if (next_ms > now_ms) return 0;
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(RequestEndings(vault_).EndOld(now_ms));
  RETURN_IF_ERROR(RemoveExpiredItems(database_, vault_.key(), now_ms));
  ASSIGN_OR_RETURN(const uint64_t paused_ms, Retention(vault_).PausedUntil());
  if (now_ms < paused_ms) {
    RETURN_IF_ERROR(transaction.Commit());
    return 0;
  }
  ASSIGN_OR_RETURN(const std::vector<KeptRecord> over, Retention(vault_).Expired(now_ms));
  ASSIGN_OR_RETURN(const std::vector<RecordId> expired, Retention(vault_).SpareDocuments(over, now_ms));
  // These batches need never be searched again. What remains of them has dates of its own.
  RETURN_IF_ERROR(
      database_.Run("UPDATE batches SET keep_until = ? WHERE keep_until <= ? AND receipt IS NOT NULL",
                    kKeptForEver, now_ms));
  if (expired.empty()) {
    RETURN_IF_ERROR(transaction.Commit());
    return 0;
  }
  RETURN_IF_ERROR(log_.Add({Act::kExpire, IdRanges::Of(expired)}));
  RETURN_IF_ERROR(ProtectedPeople(vault_).KeepLinksOf(expired));
  RETURN_IF_ERROR(DestroyWithReasons(expired));
  RETURN_IF_ERROR(transaction.Commit());
  RETURN_IF_ERROR(database_.PurgeDeleted());
  return expired.size();
}

absl::StatusOr<bool> RecordWriter::UpdateStanding(RecordId id, Standing standing) {
  RETURN_IF_ERROR(LedgerOutbox(vault_).MarkListDue(id));
  // What has ended stays ended, and who wants a record erased wants nothing less. What others have ended can be decided on, and
  // is ended again if that decision is taken back.
  return database_.HasRow(
      "WITH others AS (SELECT 1 FROM undecided WHERE id = ?2 AND has_ended <> 0) "
      "UPDATE records SET standing = CASE WHEN ?1 = 0 AND EXISTS (SELECT 1 FROM others) THEN 4 ELSE ?1 END "
      "WHERE id = ?2 AND (standing < 3 OR (standing = 4 AND EXISTS (SELECT 1 FROM others))) "
      "RETURNING id",
      static_cast<uint64_t>(standing), id);
}

absl::Status RecordWriter::ClearUndecided(RecordId id) {
  return database_.Run("DELETE FROM undecided WHERE id = ?", id);
}

absl::Status RecordWriter::Destroy(const std::vector<RecordId>& ids) {
  constexpr size_t kMostAtOnce = 65'536;
  std::vector<IndexedRecord> erased;
  // On a server, a version's words go all at once.
  ASSIGN_OR_RETURN(const RecordId searchable,
                   database_.is_server() ? kNoRecord : SearchIndex(vault_).Position());
  for (const RecordId id : ids) {
    const absl::StatusOr<HeldRecord> held = records_.Record(id);
    if (absl::IsNotFound(held.status())) continue;  // it was erased before
    RETURN_IF_ERROR(held.status());
    erased.push_back({id, vault_.search().KeysOf(*held)});
    erased.back().keys.number.reset();
    if (id < searchable) SearchIndex(vault_).AddKeys(held->record, erased.back().keys);
    if (erased.size() == kMostAtOnce) RETURN_IF_ERROR(index_.Remove(std::exchange(erased, {})));
    RETURN_IF_ERROR(database_.Run("UPDATE records SET sealed = NULL WHERE id = ?", id));
    RETURN_IF_ERROR(PeopleIndex(vault_).NoteSwept(id));
  }
  return index_.Remove(erased);
}

absl::Status RecordWriter::EraseWhatOutlastsExpiry(const std::vector<RecordId>& ids) {
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const RecordIdentity record, records_.IdentityOf(id));
    RETURN_IF_ERROR(EraseCauseSources(database_, record));
  }
  return ProtectedPeople(vault_).EraseWith(ids);
}

absl::Status RecordWriter::DestroyWithReasons(const std::vector<RecordId>& ids) {
  RETURN_IF_ERROR(Destroy(ids));
  std::vector<RecordId> all;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, records_.AllVersions(id));
    all.insert(all.end(), versions.begin(), versions.end());
  }
  RETURN_IF_ERROR(Cases(vault_).Erase(IdRanges::Of(all)));
  RETURN_IF_ERROR(DestroyDraftsOf(database_, IdRanges::Of(all)));
  RETURN_IF_ERROR(Refiler(vault_, *this).Forget(all));
  RETURN_IF_ERROR(DestroyNoticeContents(all));
  RETURN_IF_ERROR(Publications(vault_).DestroyFormerValues(IdRanges::Of(all)));
  return DestroyTextsAbout(vault_, IdRanges::Of(std::move(all)));
}

// A partner's notice is about the same person. A match, or the hash of a death's values, would tell whose record it was.
absl::Status RecordWriter::DestroyNoticeContents(const std::vector<RecordId>& versions) {
  ASSIGN_OR_RETURN(const auto any,
                   database_.Integers("SELECT 1 FROM notices UNION ALL SELECT 1 FROM dispatches LIMIT 1"));
  for (size_t i = 0; !any.empty() && i < versions.size(); ++i) {
    RETURN_IF_ERROR(NoticeUpkeep(database_).Erase(versions[i]));
    absl::StatusOr<std::optional<StoredNotice>> read = NoticeStore(vault_).OfDeath(versions[i]);
    if (absl::IsDataLoss(read.status())) continue;  // A damaged notice must not prevent an erasure.
    ASSIGN_OR_RETURN(std::optional<StoredNotice> own, std::move(read));
    if (own && std::exchange(own->values, 0) != 0) RETURN_IF_ERROR(NoticeStore(vault_).Put(*own));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
