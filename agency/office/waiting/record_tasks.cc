#include "office/waiting/record_tasks.h"

#include <optional>
#include <set>
#include <utility>

#include "base/status_macros.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/cases/task_leads.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/log/office_log.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/records/filings.h"
#include "office/waiting/duplicate_cases.h"

namespace symbolon::office {
namespace {

// A damaged case counts as open, so that it neither hides the record nor goes unnoticed.
absl::StatusOr<std::optional<Case>> OpenCaseAbout(CaseFinder& cases, uint64_t number, RecordId id) {
  const absl::StatusOr<Case> one = cases.Find(number);
  if (absl::IsDataLoss(one.status())) return Case{.record = id, .id = number};
  if (absl::IsNotFound(one.status())) return std::nullopt;
  RETURN_IF_ERROR(one.status());
  if (one->record == id || (IsDuplicateCase(number) && one->against == id)) return *one;
  return std::nullopt;
}

// A visitor finds the office's cases, but none of its restricted records.
absl::StatusOr<bool> HasCaseAtOwner(Vault& vault, CaseFinder& cases, OfficeId owner, uint64_t number,
                                    bool names_second, RecordId id) {
  const Actor visitor{.kind = Actor::Kind::kClerk, .stamp = "visitor", .office = owner, .is_visiting = true};
  const OfficeLog::As as(vault.log(), Author{visitor});
  ASSIGN_OR_RETURN(const std::optional<Case> one, OpenCaseAbout(cases, number, id));
  return one && (!names_second || one->against != kNoRecord);
}

absl::StatusOr<bool> HasUndecidedDeath(Vault& vault, OfficeId owner, uint64_t number) {
  NoticeStore store(vault);
  ASSIGN_OR_RETURN(const std::set<OfficeId> offices, store.Tasks(number));
  if (!offices.contains(owner)) return false;
  ASSIGN_OR_RETURN(const StoredNotice notice, store.Get(number));
  ASSIGN_OR_RETURN(const Access access,
                   notice.record ? vault.records().AccessTo(*notice.record) : Access::kRead);
  return notice.type == "death" && notice.Stands() && access != Access::kHidden;
}

absl::StatusOr<RecordTasks> FollowTaskLeads(Vault& vault, CaseFinder& cases, RecordId id,
                                            const TaskLeads& leads) {
  RecordTasks tasks{.has_requests = leads.has_requests};
  if (leads.cases.empty() && leads.notices.empty()) return tasks;
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
  ASSIGN_OR_RETURN(const OfficeId owner, Filings(vault).OwnerOf(id));
  const bool is_own = HasWholeVault(vault.log().actor()) || vault.log().actor().office == owner;
  for (const auto& [number, names_second] : leads.cases) {
    ASSIGN_OR_RETURN(std::optional<Case> own, OpenCaseAbout(cases, number, id));
    if (own) {
      tasks.cases.push_back(*std::move(own));
    } else if (!is_own && !tasks.waits_at_owner) {
      ASSIGN_OR_RETURN(tasks.waits_at_owner, HasCaseAtOwner(vault, cases, owner, number, names_second, id));
    }
  }
  if (version.standing != Standing::kValid) return tasks;
  for (const uint64_t number : leads.notices) {
    ASSIGN_OR_RETURN(const bool waits, HasUndecidedDeath(vault, owner, number));
    if (waits && is_own) tasks.deaths.push_back(number);
    tasks.waits_at_owner |= waits && !is_own;
  }
  return tasks;
}

}  // namespace

absl::StatusOr<std::map<RecordId, RecordTasks>> TasksOfRecords(Vault& vault, std::span<const RecordId> ids) {
  const ReadScope reads = vault.CacheReads();
  ExpectTaskLeads(vault, ids);
  std::map<RecordId, TaskLeads> leads;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(leads[id], ReadTaskLeads(vault, id));
    for (const uint64_t pair : leads[id].pairs) leads[id].cases[kDuplicateCases + pair] = true;
  }
  CaseFinder cases(vault);
  std::map<RecordId, RecordTasks> all;
  for (const auto& [id, of_record] : leads) {
    ASSIGN_OR_RETURN(all[id], FollowTaskLeads(vault, cases, id, of_record));
  }
  return all;
}

}  // namespace symbolon::office
