#include "office/vault/notices/notice_matches.h"

#include <algorithm>
#include <set>

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/notices/notice_store.h"

namespace symbolon::office {
namespace {

std::set<uint64_t> HashesOfDeceased(const VaultKey& key, const NamedPerson& person) {
  std::set<uint64_t> hashes;
  for (const std::vector<Bytes>& keys : {NameKeys(person, {""}), NumbersOf(person)}) {
    for (const Bytes& one : keys) hashes.insert(key.WordHash("notice " + one));
  }
  return hashes;
}

// This is stricter than the matcher, because twins may differ in one letter.
bool HasSameIdentity(const identity::Record& before, const identity::Record& after) {
  const NamedPerson a = SubjectsOf(before)[0], b = SubjectsOf(after)[0];
  return a.names == b.names && a.birth_date == b.birth_date && a.sex == b.sex &&
         a.personal_number == b.personal_number && a.birth_order == b.birth_order;
}

}  // namespace

NoticeMatches::NoticeMatches(VaultWithRecords& vault)
    : vault_(vault), database_(vault.storage().database()) {}

absl::Status NoticeMatches::Demand(uint64_t notice) {
  return database_.Run(
      "INSERT INTO due_comparisons VALUES (?, 0, 0) ON CONFLICT (notice) DO UPDATE SET round = "
      "due_comparisons.round + 1",
      notice);
}

absl::Status NoticeMatches::DemandAll() {
  return database_.Run(
      "INSERT INTO due_comparisons SELECT id, 0, 0 FROM notices WHERE id > 0 "
      "ON CONFLICT (notice) DO UPDATE SET round = due_comparisons.round + 1");
}

absl::Status NoticeMatches::Reset(uint64_t notice) {
  RETURN_IF_ERROR(Demand(notice));
  RETURN_IF_ERROR(database_.Run("UPDATE due_comparisons SET is_unread = 1 WHERE notice = ?", notice));
  return database_.Run("DELETE FROM notice_matches WHERE notice = ?", notice);
}

absl::StatusOr<std::vector<DueComparison>> NoticeMatches::Due(uint64_t first, uint64_t most) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.UseWith("SELECT * FROM due_comparisons WHERE notice >= ? ORDER BY notice LIMIT ?", first,
                        most));
  for (std::vector<DueComparison> all;;
       all.push_back({get.Integer(0), get.Integer(1), get.Integer(2) != 0})) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
  }
}

absl::StatusOr<bool> NoticeMatches::Settle(const DueComparison& due) {
  return database_.HasRow("DELETE FROM due_comparisons WHERE notice = ? AND round = ? RETURNING notice",
                          due.notice, due.round);
}

absl::StatusOr<bool> NoticeMatches::Add(uint64_t notice, RecordIdentity record, bool is_decided) {
  return database_.HasRow(
      "INSERT INTO notice_matches VALUES (?, ?, ?) ON CONFLICT DO NOTHING RETURNING notice", notice, record,
      uint64_t{is_decided});
}

absl::Status NoticeMatches::SetDecided(uint64_t notice, RecordId version) {
  ASSIGN_OR_RETURN(const RecordIdentity record, vault_.records().IdentityOf(version));
  return database_.Run(
      "INSERT INTO notice_matches VALUES (?, ?, 1) ON CONFLICT (notice, record) DO UPDATE SET is_decided = 1 "
      "WHERE notice_matches.is_decided = 0",
      notice, record);
}

absl::StatusOr<bool> NoticeMatches::IsDecided(uint64_t notice, RecordId version) {
  ASSIGN_OR_RETURN(const RecordIdentity record, vault_.records().IdentityOf(version));
  return database_.HasRow("SELECT 1 FROM notice_matches WHERE notice = ? AND record = ? AND is_decided > 0",
                          notice, record);
}

absl::Status NoticeMatches::SetOtherPerson(uint64_t notice, RecordId version) {
  ASSIGN_OR_RETURN(const RecordIdentity record, vault_.records().IdentityOf(version));
  return database_.Run(
      "INSERT INTO notice_matches VALUES (?, ?, 2) ON CONFLICT (notice, record) DO UPDATE SET is_decided = 2",
      notice, record);
}

absl::StatusOr<bool> NoticeMatches::IsOtherPerson(uint64_t notice, RecordId version) {
  ASSIGN_OR_RETURN(const RecordIdentity record, vault_.records().IdentityOf(version));
  return database_.HasRow("SELECT 1 FROM notice_matches WHERE notice = ? AND record = ? AND is_decided = 2",
                          notice, record);
}

absl::StatusOr<std::vector<RecordId>> NoticeMatches::Of(uint64_t notice) {
  ASSIGN_OR_RETURN(auto ids,
                   database_.Integers<RecordId>(
                       "SELECT record FROM notice_matches WHERE notice = ? ORDER BY record", notice));
  ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, NoticeStore(vault_).MarksBy(notice));
  for (const DeathMark& mark : marks) ids.push_back(mark.id);
  for (RecordId& id : ids) {
    ASSIGN_OR_RETURN(id, vault_.records().NewestVersionOf(id));
  }
  return ids;
}

absl::Status NoticeMatches::Index(uint64_t notice, const NamedPerson& deceased) {
  RETURN_IF_ERROR(database_.Run("DELETE FROM notice_keys WHERE notice = ?", notice));
  Rows rows{2};
  for (const uint64_t hash : HashesOfDeceased(vault_.key(), deceased)) rows.Add(notice).Add(hash);
  return database_.Insert("notice_keys", rows);
}

absl::StatusOr<std::vector<uint64_t>> NoticeMatches::About(const NamedPerson& person) {
  std::vector<uint64_t> all;
  for (const uint64_t hash : HashesOfDeceased(vault_.key(), person)) {
    ASSIGN_OR_RETURN(const auto some,
                     database_.Integers("SELECT notice FROM notice_keys WHERE hash = ?", hash));
    all.insert(all.end(), some.begin(), some.end());
  }
  return all;
}

absl::StatusOr<bool> NoticeMatches::HasNotices(uint64_t count) {
  return database_.HasRow("SELECT 1 FROM notices WHERE id = ?", count);  // they are numbered without gaps
}

absl::Status NoticeMatches::NoteVersion(RecordId id, const HeldRecord& held) {
  const absl::StatusOr<HeldRecord> before = vault_.records().Record(*held.replaces);
  if (!absl::IsNotFound(before.status())) RETURN_IF_ERROR(before.status());
  if (before.ok() && before->record.values == held.record.values) {
    return database_.Run(
        "INSERT INTO dispatch_reissues SELECT id FROM records WHERE id = ?1 AND EXISTS "
        "(SELECT 1 FROM dispatches WHERE record = ?2 UNION ALL SELECT 1 FROM dispatch_reissues WHERE id = "
        "?2)",
        id, *held.replaces);
  }
  if (before.ok() && HasSameIdentity(before->record, held.record)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const RecordIdentity record, vault_.records().IdentityOf(id));
  ASSIGN_OR_RETURN(const std::vector<DeathMark> marks, NoticeStore(vault_).MarksOf(id));
  for (const DeathMark& mark : marks) {
    if (mark.notice != 0)
      RETURN_IF_ERROR(NoticeStore(vault_).AddTask(mark.notice, held.office.value_or(kWholeAgency)));
  }
  return database_.Run("DELETE FROM notice_matches WHERE record = ?", record);
}

absl::Status NoticeMatches::NoteVersions(const VaultBatch& batch) {
  if (std::ranges::none_of(batch.records, [](const HeldRecord& one) { return one.replaces.has_value(); }))
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const bool matters,
                   database_.HasRow("SELECT 1 FROM notices UNION ALL SELECT 1 FROM dispatches LIMIT 1"));
  for (size_t i = 0; matters && i < batch.records.size(); ++i) {
    if (batch.records[i].replaces) RETURN_IF_ERROR(NoteVersion(batch.first + i, batch.records[i]));
  }
  return absl::OkStatus();
}

absl::StatusOr<bool> NoticeMatches::WasOnlyReissued(RecordId version) {
  ASSIGN_OR_RETURN(std::vector<RecordId> later, vault_.records().AllVersions(version));
  std::erase_if(later, [&](RecordId id) { return id <= version; });
  for (const RecordId id : later) {
    ASSIGN_OR_RETURN(const bool is_same,
                     database_.HasRow("SELECT 1 FROM dispatch_reissues WHERE id = ?", id));
    if (!is_same) return false;
  }
  return !later.empty();
}

}  // namespace symbolon::office
