// How versions in a vault end: they are revoked, replaced, erased, or their time is over.

#include <map>
#include <utility>

#include "base/status_macros.h"
#include "office/vault/notice_store.h"
#include "office/vault/office_log.h"
#include "office/vault/vault.h"
#include "office/vault/vault_format.h"

namespace symbolon::office {

absl::Status Vault::Erase(const std::vector<uint64_t>& ids) {
  constexpr size_t kMostAtOnce = 65'536;
  std::vector<IndexedRecord> erased;
  for (const uint64_t id : ids) {
    const absl::StatusOr<HeldRecord> held = Record(id);
    if (absl::IsNotFound(held.status())) continue;  // it was erased before
    RETURN_IF_ERROR(held.status());
    erased.push_back({id, KeysOf(held->record, held->number, true)});
    erased.back().keys.number.reset();
    if (erased.size() == kMostAtOnce) RETURN_IF_ERROR(index_.Remove(std::exchange(erased, {})));
    ASSIGN_OR_RETURN(Statement erase, database_->Use("UPDATE records SET sealed = NULL WHERE id = ?"));
    RETURN_IF_ERROR(erase.Bind(0, id).Run());
  }
  return index_.Remove(erased);
}

absl::Status Vault::Delete(uint64_t first, uint64_t count) {
  ASSIGN_OR_RETURN(const std::vector<IndexedRecord> records, KeysBetween(first, count));
  RETURN_IF_ERROR(index_.Remove(records));
  for (const char* const sql :
       {"DELETE FROM records WHERE id >= ? AND id < ?", "DELETE FROM owners WHERE id >= ? AND id < ?"}) {
    ASSIGN_OR_RETURN(Statement remove, database_->Use(sql));
    RETURN_IF_ERROR(remove.Bind(0, first).Bind(1, first + count).Run());
  }
  return absl::OkStatus();
}

absl::Status Vault::EraseWithReasons(const std::vector<uint64_t>& ids) {
  RETURN_IF_ERROR(Erase(ids));
  std::vector<uint64_t> all;
  for (const uint64_t id : ids) {
    ASSIGN_OR_RETURN(const std::vector<uint64_t> versions, AllVersions(id));
    all.insert(all.end(), versions.begin(), versions.end());
  }
  RETURN_IF_ERROR(NoticeStore(*this).NoteErasure(all));
  return log_->DestroyTexts(IdRanges::Of(std::move(all)));
}

absl::StatusOr<bool> Vault::SetStanding(uint64_t id, Standing standing) {
  RETURN_IF_ERROR(MarkListDue(id));
  // What has ended stays ended, and who wants a record erased wants nothing less. What others have ended can be decided on, and
  // is ended again if that decision is taken back.
  ASSIGN_OR_RETURN(
      Statement set,
      database_->Use("WITH others AS (SELECT 1 FROM undecided WHERE id = ?2 AND has_ended <> 0) "
                     "UPDATE records SET standing = CASE WHEN ?1 = 0 AND EXISTS (SELECT 1 FROM others) THEN "
                     "4 ELSE ?1 END "
                     "WHERE id = ?2 AND (standing < 3 OR (standing = 4 AND EXISTS (SELECT 1 FROM others))) "
                     "RETURNING id"));
  return set.Bind(0, static_cast<uint64_t>(standing)).Bind(1, id).Step();
}

absl::Status Vault::Settle(uint64_t id) {
  ASSIGN_OR_RETURN(Statement remove, database_->Use("DELETE FROM undecided WHERE id = ?"));
  return remove.Bind(0, id).Run();
}

absl::Status Vault::Decide(const std::vector<uint64_t>& ids, Standing standing) {
  if (ids.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  std::vector<uint64_t> decided;
  for (const uint64_t id : ids) {
    ASSIGN_OR_RETURN(const bool is_set, SetStanding(id, standing));
    if (is_set) decided.push_back(id);
  }
  const Act act = standing == Standing::kValid     ? Act::kWithdraw
                  : standing == Standing::kToErase ? Act::kErase
                                                   : Act::kRevoke;
  if (!decided.empty()) RETURN_IF_ERROR(Log({act, IdRanges::Of(decided)}));
  return transaction.Commit();
}

absl::Status Vault::DecideErasure(const std::vector<uint64_t>& ids) {
  std::vector<uint64_t> valid, ended;
  for (const uint64_t id : ids) {
    ASSIGN_OR_RETURN(const Version version, Get(id));
    (version.standing == Standing::kEnded ? ended : valid).push_back(id);
  }
  RETURN_IF_ERROR(Decide(valid, Standing::kToErase));
  return EraseEnded(ended);
}

absl::Status Vault::EraseEnded(const std::vector<uint64_t>& ids) {
  if (ids.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  RETURN_IF_ERROR(Log({Act::kErase, IdRanges::Of(ids)}));
  RETURN_IF_ERROR(EraseWithReasons(ids));
  RETURN_IF_ERROR(transaction.Commit());
  return database_->PurgeDeleted();
}

absl::StatusOr<std::vector<DueChange>> Vault::Due(size_t most) {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT old.id, old.standing, new.id FROM records AS old "
                                                 "LEFT JOIN records AS new ON new.replaces = old.id "
                                                 "WHERE old.standing IN (1, 2, 3) ORDER BY old.id + 0"));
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

absl::Status Vault::SetDone(const std::vector<DueChange>& changes) {
  std::map<Standing, std::vector<uint64_t>> ids;
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  for (const DueChange& change : changes) {
    ASSIGN_OR_RETURN(const Version version, Get(change.id));
    ids[version.standing].push_back(change.id);
    ASSIGN_OR_RETURN(Statement end, database_->Use("UPDATE records SET standing = 4 WHERE id = ?"));
    RETURN_IF_ERROR(end.Bind(0, change.id).Run());
    RETURN_IF_ERROR(Settle(change.id));
    RETURN_IF_ERROR(MarkListDue(change.id));
  }
  // The others were logged when they were decided.
  if (ids.contains(Standing::kValid))
    RETURN_IF_ERROR(Log({Act::kRevoke, IdRanges::Of(ids[Standing::kValid])}));
  const bool erases = ids.contains(Standing::kToErase) || ids.contains(Standing::kToReplace);
  RETURN_IF_ERROR(EraseWithReasons(ids[Standing::kToErase]));
  // The next version has all that is still needed of a record that was replaced. Its reasons go with that one.
  RETURN_IF_ERROR(Erase(ids[Standing::kToReplace]));
  RETURN_IF_ERROR(transaction.Commit());
  return erases ? database_->PurgeDeleted() : absl::OkStatus();
}

absl::Status Vault::DestroyOldRequests(uint64_t now_ms) {
  ASSIGN_OR_RETURN(Statement old, database_->Use("SELECT line FROM requests WHERE until <= ?"));
  return log_->EndRequests(old.Bind(0, now_ms), "too_old");
}

absl::StatusOr<uint64_t> Vault::EraseExpired(uint64_t now_ms) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  RETURN_IF_ERROR(DestroyOldRequests(now_ms));
  for (const char* const sql : kForgetOldWaiting) {
    ASSIGN_OR_RETURN(Statement forget, database_->Use(sql));
    RETURN_IF_ERROR(forget.Bind(0, now_ms).Run());
  }
  std::vector<uint64_t> expired;
  {
    ASSIGN_OR_RETURN(
        Statement get,
        database_->Use("SELECT id FROM batches JOIN records ON id >= first AND id < first + count "
                       "WHERE keep_until <= ? AND receipt IS NOT NULL AND sealed IS NOT NULL"));
    ASSIGN_OR_RETURN(expired, get.Bind(0, now_ms).Integers());
  }
  if (!expired.empty()) {  // so that these batches are never searched again
    ASSIGN_OR_RETURN(
        Statement done,
        database_->Use("UPDATE batches SET keep_until = ? WHERE keep_until <= ? AND receipt IS NOT NULL"));
    RETURN_IF_ERROR(done.Bind(0, uint64_t{INT64_MAX}).Bind(1, now_ms).Run());
  } else {
    RETURN_IF_ERROR(transaction.Commit());
    return 0;
  }
  RETURN_IF_ERROR(Log({Act::kExpire, IdRanges::Of(expired)}));
  RETURN_IF_ERROR(EraseWithReasons(expired));
  RETURN_IF_ERROR(transaction.Commit());
  RETURN_IF_ERROR(database_->PurgeDeleted());
  return expired.size();
}

}  // namespace symbolon::office
