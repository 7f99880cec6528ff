#include "office/waiting/workload.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "client/files.h"
#include "identity/catalogue/catalogue.h"
#include "ledger/entries/batch.h"
#include "office/notices/decisions.h"
#include "office/notices/outbox.h"
#include "office/vault/records/filings.h"
#include "office/vault/recovery/recovery_notes.h"
#include "office/vault/staff/approvals.h"
#include "office/vault/staff/cases.h"
#include "office/vault/vault_storage.h"
#include "office/waiting/waiting.h"

namespace symbolon::office {
namespace {

using Workloads = std::map<OfficeId, Workload>;
constexpr uint64_t kMostCountedTasks = 1000, kWorkloadDayMs = 86'400'000;

// Groups the versions with these ids by office and batch. Only the batch tells a protection status, which is always restricted.
absl::Status CountVersions(Vault& vault, const std::string& ids, uint64_t since_ms, Workloads& all,
                           const std::function<void(Workload&, uint64_t time_ms, uint64_t count)>& add) {
  const Actor& actor = vault.log().actor();
  const char* const sql =
      LastingSql(fmt::format("SELECT owner, is_marked, time, signed, own FROM (SELECT coalesce(office, 0) AS "
                             "owner, coalesce(is_restricted, 0) AS is_marked, "
                             "(SELECT max(first) FROM batches WHERE first <= id) AS batch, count(*) AS own "
                             "FROM ({}) AS chosen LEFT JOIN owners USING (id) "
                             "GROUP BY 1, 2, 3) AS found JOIN batches ON first = batch WHERE time + 0 >= ?1",
                             ids));
  ASSIGN_OR_RETURN(Statement get, vault.storage().database().UseWith(sql, since_ms));
  const uint16_t always_restricted = identity::FindRecordType("protection_status")->type;
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return absl::OkStatus();
    const OfficeId owner(get.Integer(0));
    if (!all.contains(owner)) continue;
    ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(get.Blob(3)));
    const bool is_restricted = get.Integer(1) != 0 || batch.header.record_type == always_restricted;
    if (!is_restricted || HasWholeVault(actor) || (owner == actor.office && !actor.is_visiting))
      add(all[owner], get.Integer(2), get.Integer(4));
  }
}

absl::Status CountRecordsOfOffices(Vault& vault, uint64_t first_day, Workloads& all) {
  constexpr char kNew[] =
      "SELECT id FROM records WHERE id >= (SELECT min(first + 0) FROM batches WHERE time >= ?1) AND replaces "
      "+ 0 IS NULL";
  constexpr char kUnprinted[] =
      "SELECT id FROM unprinted JOIN records USING (id) WHERE +standing = 0 AND NOT EXISTS (SELECT 1 FROM "
      "settings WHERE name = 'suspended ' || (SELECT attestation + id - first FROM batches WHERE first <= id "
      "ORDER BY first DESC LIMIT 1))";
  constexpr char kUnsent[] =
      "SELECT id FROM batches JOIN records ON id >= first AND id < first + count WHERE receipt IS NULL";
  RETURN_IF_ERROR(CountVersions(
      vault, kNew, first_day * kWorkloadDayMs, all, [&](Workload& one, uint64_t time_ms, uint64_t count) {
        if (const uint64_t day = time_ms / kWorkloadDayMs - first_day; day < one.registrations.size())
          one.registrations[day] += count;
      }));
  for (const auto& part : {std::pair<std::string, uint64_t Workload::*>(kUnprinted, &Workload::to_print),
                           {kUnsent, &Workload::unsent},
                           {"SELECT id FROM undecided", &Workload::undecided}})
    RETURN_IF_ERROR(CountVersions(vault, part.first, 0, all, [&](Workload& one, uint64_t, uint64_t count) {
      one.*part.second += count;
    }));
  return absl::OkStatus();
}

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
absl::Status CountTasksIn(Vault& vault, Waiting& waiting, OfficeId office, Workload& counts) {
  Actor visitor = vault.log().actor();
  visitor.is_visiting |= visitor.office != office && !HasWholeVault(visitor);
  visitor.office = office;
  if (HasWholeVault(visitor))
    visitor.stamp = "counting";  // Without a log-in, it would get the tasks of all offices.
  const OfficeLog::As as(vault.log(), {std::move(visitor)});
  ASSIGN_OR_RETURN(const auto refused, waiting.RefusedWithoutOtherTask(kMostCountedTasks));
  ASSIGN_OR_RETURN(const auto pairs, waiting.Duplicates(kMostCountedTasks));
  ASSIGN_OR_RETURN(const auto cases, Cases(vault).List(0, kMostCountedTasks));
  ASSIGN_OR_RETURN(const auto in, NoticeDecisions(vault, NowMs()).List(/*waiting=*/true, kMostCountedTasks));
  ASSIGN_OR_RETURN(const auto out, Outbox(vault, NowMs()).List(Dispatch::kWaits, kMostCountedTasks));
  counts.refused = refused.size();
  counts.duplicates = pairs.size();
  counts.cases = cases.size();
  counts.notices = in.items.size() + out.items.size();
  counts.more =
      std::max({counts.refused, counts.duplicates, counts.cases, counts.notices}) >= kMostCountedTasks;
  return absl::OkStatus();
}

}  // namespace

void Workload::Add(const Workload& other) {
  for (const auto count : {&Workload::refused, &Workload::duplicates, &Workload::notices, &Workload::requests,
                           &Workload::unsent, &Workload::to_print, &Workload::undecided, &Workload::cases})
    this->*count += other.*count;
  more |= other.more;
  registrations.resize(other.registrations.size());
  for (size_t day = 0; day < registrations.size(); ++day) registrations[day] += other.registrations[day];
}

absl::StatusOr<Workloads> CountWorkloads(Vault& vault, const std::vector<OfficeId>& offices,
                                         uint64_t first_day, uint64_t days) {
  Workloads all;
  for (const OfficeId office : offices) all[office].registrations.resize(days);
  ASSIGN_OR_RETURN(Waiting waiting, Waiting::Open(vault, NowMs()));
  ASSIGN_OR_RETURN(
      const auto with_tasks,
      vault.storage().database().Integers<OfficeId>(
          "SELECT office FROM assigned UNION SELECT office FROM cases WHERE state = 0 UNION SELECT office "
          "FROM notice_tasks UNION SELECT office FROM dispatches WHERE state = 0 UNION SELECT 0"));
  for (const OfficeId office : with_tasks) {
    if (all.contains(office)) RETURN_IF_ERROR(CountTasksIn(vault, waiting, office, all[office]));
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
