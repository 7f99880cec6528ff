#include "office/waiting/workload.h"

#include "base/status_macros.h"
#include "client/files.h"
#include "office/notices/decisions.h"
#include "office/notices/outbox.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/office_counts.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/recovery_notes.h"
#include "office/waiting/waiting.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kMostCountedTasks = 1000;

absl::Status CountUnsentStatuses(Vault& vault, Workloads& all) {
  ASSIGN_OR_RETURN(std::vector<AttestationNumber> changed, vault.outbox().DueSuspensions(kMostCountedTasks));
  ASSIGN_OR_RETURN(const std::vector<DueChange> due, vault.outbox().Due(kMostCountedTasks));
  for (const DueChange& change : due) changed.push_back(change.attestation);
  for (const AttestationNumber attestation : changed) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault.records().ByAttestation(attestation));
    if (!id) continue;
    ASSIGN_OR_RETURN(const Access access, vault.records().AccessTo(*id));
    ASSIGN_OR_RETURN(const OfficeId owner, Filings(vault).OwnerOf(*id));
    if (access == Access::kChange && all.contains(owner)) ++all[owner].unsent;
  }
  return absl::OkStatus();
}

// The actor visits the office, so that the rules of its own lists hide the restricted records.
absl::Status CountTasksIn(Vault& vault, Waiting& waiting, OfficeId office, TaskCounting counting,
                          Workload& counts) {
  Actor visitor = vault.log().actor();
  visitor.is_visiting |= visitor.office != office && !HasWholeVault(visitor);
  visitor.office = office;
  if (HasWholeVault(visitor) && counting == TaskCounting::kOnce)
    visitor.stamp = "counting";  // Without a log-in, it would get the tasks of all offices.
  const OfficeLog::As as(vault.log(), {std::move(visitor)});
  ASSIGN_OR_RETURN(const auto refused, counting == TaskCounting::kOnce
                                           ? waiting.RefusedWithoutOtherTask(kMostCountedTasks)
                                           : waiting.Refused(kMostCountedTasks));
  ASSIGN_OR_RETURN(const auto pairs, waiting.Duplicates(kMostCountedTasks));
  ASSIGN_OR_RETURN(const auto cases, Cases(vault).List(0, kMostCountedTasks));
  ASSIGN_OR_RETURN(const auto in, NoticeDecisions(vault, NowMs()).List(/*waiting=*/true, kMostCountedTasks));
  ASSIGN_OR_RETURN(const auto out, Outbox(vault, NowMs()).List(Dispatch::kWaits, kMostCountedTasks));
  counts.refused = refused.size();
  counts.duplicates = pairs.size();
  counts.cases = std::ranges::count(cases, office, &Case::office);
  counts.notices = in.items.size() + out.items.size();
  counts.more =
      std::max({counts.refused, counts.duplicates, cases.size(), counts.notices}) >= kMostCountedTasks;
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<Workloads> CountWorkloads(Vault& vault, const std::vector<OfficeId>& offices,
                                         uint64_t first_day, uint64_t days, TaskCounting counting) {
  Workloads all;
  for (const OfficeId office : offices) all[office].registrations.resize(days);
  ASSIGN_OR_RETURN(Waiting waiting, Waiting::Open(vault, NowMs()));
  ASSIGN_OR_RETURN(const auto with_tasks, OfficesThatMayHaveTasks(vault));
  for (const OfficeId office : with_tasks) {
    if (all.contains(office)) RETURN_IF_ERROR(CountTasksIn(vault, waiting, office, counting, all[office]));
  }
  ASSIGN_OR_RETURN(const auto requests, Approvals(vault, NowMs()).Requests());
  for (const ApprovalRequest& request : requests) {
    if (all.contains(request.asker.office)) ++all[request.asker.office].requests;
  }
  RETURN_IF_ERROR(CountRecordsOfOffices(vault, first_day, all));
  RETURN_IF_ERROR(CountUnsentStatuses(vault, all));
  return all;
}

}  // namespace symbolon::office
