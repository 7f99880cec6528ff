#include "office/vault/notices/notice_upkeep.h"

#include "base/status_macros.h"

namespace symbolon::office {

absl::Status NoticeUpkeep::MarkDue(RecordId version) {
  return database_.Run("UPDATE notices SET due = 0 WHERE record = ?", version);
}

absl::Status NoticeUpkeep::RemoveMatch(uint64_t notice, RecordIdentity record) {
  return database_.Run("DELETE FROM notice_matches WHERE notice = ? AND record = ?", notice, record);
}

absl::Status NoticeUpkeep::RemoveMatches(RecordId first, uint64_t count) {
  return database_.Run("DELETE FROM notice_matches WHERE record >= ? AND record < ?", first, first + count);
}

absl::Status NoticeUpkeep::Erase(RecordId version) {
  for (const SqlText sql :
       SqlList{"UPDATE notices SET content = NULL WHERE id IN (SELECT notice FROM causes "
               "WHERE causes.record = ? AND is_lifted = 0)",
               "DELETE FROM notice_matches WHERE record = ?",
               "DELETE FROM notice_matches WHERE notice IN (SELECT id FROM notices WHERE record = ?)",
               "UPDATE dispatches SET hint = NULL WHERE record = ?"})
    RETURN_IF_ERROR(database_.Run(sql, version));
  return absl::OkStatus();
}

absl::Status NoticeUpkeep::DestroyExpiredContents(uint64_t now_ms) {
  return database_.Run(
      "UPDATE notices SET content = NULL WHERE keep_until <= ? AND content IS NOT NULL "
      "AND id NOT IN (SELECT notice FROM notice_tasks)",
      now_ms);
}

absl::Status NoticeUpkeep::HandOverDispatches(RecordId version, OfficeId to) {
  return database_.Run("UPDATE dispatches SET office = ?2 WHERE record = ?1", version, to);
}

// The former office keeps a notice if it has another match.
absl::Status NoticeUpkeep::HandOverTasksOf(RecordId first_version, OfficeId from, OfficeId to) {
  ASSIGN_OR_RETURN(const auto notices,
                   database_.Integers("SELECT notice FROM notice_matches JOIN notice_tasks USING (notice) "
                                      "WHERE record = ? AND office = ?",
                                      first_version, from));
  for (const uint64_t notice : notices) {
    RETURN_IF_ERROR(
        database_.Run("INSERT INTO notice_tasks VALUES (?, ?) ON CONFLICT DO NOTHING", notice, to));
    RETURN_IF_ERROR(database_.Run(
        "DELETE FROM notice_tasks WHERE notice = ?1 AND office = ?2 AND NOT EXISTS (SELECT 1 FROM "
        "notice_matches LEFT JOIN owners ON id = record WHERE notice = ?1 AND coalesce(owners.office, 0) = "
        "?2)",
        notice, from));
  }
  return absl::OkStatus();
}

absl::Status NoticeUpkeep::HandOverAllTasks(OfficeId from, OfficeId to) {
  RETURN_IF_ERROR(database_.Run(
      "INSERT INTO notice_tasks SELECT notice, ?2 FROM notice_tasks WHERE office = ?1 ON CONFLICT DO NOTHING",
      from, to));
  return database_.Run("DELETE FROM notice_tasks WHERE office = ?", from);
}

}  // namespace symbolon::office
