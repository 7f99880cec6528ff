#include "app/tasks/tasks.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "app/core/context.h"
#include "app/core/open_requests.h"
#include "base/error_reason.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "office/admission/vault_check.h"
#include "office/changes/change_records.h"
#include "office/executor/executor.h"
#include "office/executor/publish_lists.h"
#include "office/national/moving.h"
#include "office/rules/jurisdiction.h"
#include "office/rules/recovery.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/cases/cases.h"
#include "office/vault/maintenance/merged_copies.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/records/retention.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/writing/ended_records.h"
#include "office/waiting/waiting.h"

namespace symbolon::app {
namespace {

// Both lists have only records that are on the ledger.
RecordNumbers NumbersOfView(const RecordView& view) {
  return {view.attestation_number.value(), view.record_type, view.number, view.number_as_registered};
}

// The change, and what to do about it.
std::pair<const char*, const char*> WordsFor(office::ChangeByOthers change, bool ends_revoked) {
  if (change == office::ChangeByOthers::kReinstated)
    return {"reinstated", "`reinstate` confirms that, `suspend` undoes it"};
  // A lost version that was unlinked leaves only a revocation. Repeating it links nothing, because the ledger takes no
  // second revocation.
  if (change == office::ChangeByOthers::kRevoked)
    return {"revoked",
            "`revoke` or `erase` confirms that, `reissue` undoes it. If it was an unlinked adoption, "
            "repeat it with `correct --adoption`"};
  if (change == office::ChangeByOthers::kDuplicate)
    return {"ended as a duplicate", "`revoke` or `erase` confirms that, `reissue` undoes it"};
  if (!ends_revoked)
    return {
        "replaced",
        "the new version is lost: `correct` or `reissue` it. Repeat an adoption with `correct --adoption`"};
  return {"replaced, then revoked",
          "perhaps by an earlier recovery. `revoke` or `erase` confirms that, `correct` or `reissue` undoes "
          "it. Repeat an adoption with `correct --adoption`"};
}

constexpr size_t kMostListedAsWaiting = 20;
constexpr size_t kMostListedToPrint = 200;
constexpr size_t kMostCountedChanges = 1000;

// Lists are read with one item more than is shown. Returns whether there was one.
template <typename Item>
bool CutWaiting(std::vector<Item>& items, size_t most) {
  const bool has_more = items.size() > most;
  if (has_more) items.resize(most);
  return has_more;
}

absl::Status CountUnsentChanges(office::Vault& vault, Tasks::Unsent& unsent) {
  ASSIGN_OR_RETURN(std::vector<AttestationNumber> changed,
                   vault.outbox().DueSuspensions(kMostCountedChanges + 1));
  ASSIGN_OR_RETURN(const std::vector<office::DueChange> due, vault.outbox().Due(kMostCountedChanges + 1));
  for (const office::DueChange& change : due) changed.push_back(change.attestation);
  unsent.more = CutWaiting(changed, kMostCountedChanges);
  for (const AttestationNumber attestation : changed) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault.records().ByAttestation(attestation));
    ASSIGN_OR_RETURN(const office::Access access,
                     id ? vault.records().AccessTo(*id) : office::Access::kChange);
    if (access == office::Access::kChange) ++unsent.changes;
  }
  // A pair may have a restricted record, so no single office hears of it.
  if (vault.log().actor().office != office::kWholeAgency) return absl::OkStatus();
  ASSIGN_OR_RETURN(const uint64_t copies, office::CountCopiesOfEnded(vault));
  unsent.changes += copies;
  return absl::OkStatus();
}

absl::Status ListUnsent(Context& context, bool with_records, OfficeAlerts& tasks) {
  office::Vault& vault = context.vault();
  const office::Actor& actor = vault.log().actor();
  Tasks::Unsent unsent;
  std::vector<RecordId> ids;
  ASSIGN_OR_RETURN(const std::vector<RecordId> pending, vault.outbox().Pending());
  for (const RecordId first : pending) {
    const absl::StatusOr<office::VaultBatch> batch = vault.outbox().PendingBatch(first);
    if (absl::IsNotFound(batch.status())) continue;  // another program has made it anew meanwhile
    RETURN_IF_ERROR(batch.status());
    for (size_t i = 0; i < batch->records.size(); ++i) {
      const office::HeldRecord& held = batch->records[i];
      const bool is_own = HasWholeVault(actor) || (held.office == actor.office && MaySee(actor, held));
      if (is_own && ++unsent.count <= kMostListedAsWaiting) ids.emplace_back(first + i);
    }
  }
  if (with_records) {
    ASSIGN_OR_RETURN(unsent.records, context.View(ids, IfWithheld::kNumberOnly));
  }
  RETURN_IF_ERROR(CountUnsentChanges(vault, unsent));
  if (unsent.count > 0 || unsent.changes > 0 || unsent.more) tasks.unsent = std::move(unsent);
  return absl::OkStatus();
}

absl::Status ListDuplicates(Context& context, office::Waiting& waiting, bool with_records, Tasks& tasks) {
  ASSIGN_OR_RETURN(auto all, waiting.Duplicates(kMostListedAsWaiting + 1));
  tasks.more_duplicates = CutWaiting(all, kMostListedAsWaiting);
  tasks.duplicate_count = all.size();
  if (!with_records) return absl::OkStatus();
  std::vector<RecordId> ids;
  for (const office::PossibleDuplicate& pair : all) {
    for (const auto& [version, held] : pair.records) ids.push_back(version.id);
  }
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kSkip));
  for (const office::PossibleDuplicate& pair : all) {
    Tasks::Duplicate shown{fmt::format("duplicate-{}", pair.id), TimeText(pair.time_ms)};
    for (const auto& [version, held] : pair.records) {
      if (views.contains(version.id)) shown.records.push_back(views.at(version.id));
    }
    if (shown.records.size() > 1) tasks.duplicates.push_back(std::move(shown));
  }
  return absl::OkStatus();
}

absl::Status ListToPrint(office::Waiting& waiting, office::Imports imports, Tasks& tasks) {
  ASSIGN_OR_RETURN(std::vector<office::Version> all, waiting.ToPrint(kMostListedToPrint + 1, imports));
  if (all.empty()) return absl::OkStatus();
  const bool has_more = CutWaiting(all, kMostListedToPrint);
  std::vector<office::AttestationNumber> numbers;
  numbers.reserve(all.size());
  for (const office::Version& version : all) numbers.push_back(version.attestation.value());
  const char* const item = imports == office::Imports::kIncluded ? "print" : "registered";
  tasks.to_print = {fmt::format("{}-{}", item, all.front().id), all.size(), has_more,
                    TimeText(all.back().time_ms), office::RangesText(numbers)};
  return absl::OkStatus();
}

absl::Status CountExpiring(office::Vault& vault, OfficeAlerts& tasks) {
  ASSIGN_OR_RETURN(auto all, office::Retention(vault).Expiring(NowMs(), kMostCountedChanges + 1));
  const bool has_more = CutWaiting(all, kMostCountedChanges);
  if (!all.empty()) tasks.expiring = {all.size(), has_more, TimeText(all[0].until_ms)};
  return absl::OkStatus();
}

absl::Status ListApprovalTasks(Context& context, bool with_records, Tasks& tasks) {
  ASSIGN_OR_RETURN(const auto requests, WaitingRequests(context.vault()));
  for (const office::ApprovalRequest& one : requests)
    tasks.requests.push_back({one.number, one.asker.name, one.approver.name});
  ASSIGN_OR_RETURN(tasks.lapsed, ListLapsed(context, with_records));
  return absl::OkStatus();
}

absl::Status DismissLostBatch(Context& context, const std::string& item, bool yes) {
  ASSIGN_OR_RETURN(const std::vector<office::RowHold> holds, office::RecoveryNotes(context.vault()).Holds());
  for (const office::RowHold& hold : holds) {
    if (item != fmt::format("lost-{}", hold.entry_index)) continue;
    RETURN_IF_ERROR(Annotate(
        office::CheckIsStateWide(context.vault().log().actor()),
        fmt::format("the administrator or a clerk of the whole agency dismisses {}, without --office",
                    item)));
    RETURN_IF_ERROR(
        context.Confirm(yes,
                        "Rows that you have not decided will be published as valid, also those that "
                        "were revoked, suspended or erased."));
    RETURN_IF_ERROR(context.OpenRegistrar());
    return office::ReleaseHeldRows(context.registrar(), hold);
  }
  return absl::NotFoundError(item + " is not on the list");
}

absl::StatusOr<office::Waiting> OpenTasksAfter(Context& context, const TaskChanges& changes) {
  if (changes.revoke_lost) {
    RETURN_IF_ERROR(context.caller().CheckRight(Right::kSupervise));
    RETURN_IF_ERROR(RevokeMissingAttestations(context, changes.yes));
  }
  RETURN_IF_ERROR(changes.send ? context.OpenRegistrar() : context.OpenVault());
  if (changes.send) RETURN_IF_ERROR(office::Executor(context.registrar()).FinishPending().status());
  ASSIGN_OR_RETURN(office::Waiting waiting, office::Waiting::Open(context.vault(), NowMs()));
  for (const std::string& item : changes.dismiss)
    RETURN_IF_ERROR(item.starts_with("lost-")    ? DismissLostBatch(context, item, changes.yes)
                    : item.starts_with("again-") ? office::Fallback(context.vault()).Dismiss(item)
                                                 : waiting.Dismiss(item));
  return waiting;
}

absl::StatusOr<Tasks> CollectTasks(Context& context, const TaskChanges& changes, bool with_records,
                                   office::Imports imports = office::Imports::kIncluded) {
  RETURN_IF_ERROR(context.OpenProfile());
  Tasks tasks;
  tasks.has_vault = HasVault(context.profile());
  if (!tasks.has_vault) return tasks;
  ASSIGN_OR_RETURN(office::Waiting waiting, OpenTasksAfter(context, changes));
  office::Vault& vault = context.vault();
  RETURN_IF_ERROR(ListAlerts(context, waiting, with_records, tasks));
  ASSIGN_OR_RETURN(std::vector<office::Unpublished> refused, waiting.Refused(kMostListedAsWaiting + 1));
  tasks.more_refused = CutWaiting(refused, kMostListedAsWaiting);
  for (const office::Unpublished& one : refused) tasks.refused.push_back(RefusedInputOf(one));
  RETURN_IF_ERROR(ListDuplicates(context, waiting, with_records, tasks));
  ASSIGN_OR_RETURN(auto cases, office::Cases(vault).List(0, kMostListedAsWaiting + 1));
  tasks.more_cases = CutWaiting(cases, kMostListedAsWaiting);
  tasks.case_count = cases.size();
  RETURN_IF_ERROR(ListToPrint(waiting, imports, tasks));
  ASSIGN_OR_RETURN(tasks.notices, CountNotices(context));
  RETURN_IF_ERROR(ListApprovalTasks(context, with_records, tasks));
  return tasks;
}

}  // namespace

RefusedInput RefusedInputOf(const office::Unpublished& one) {
  const std::string item = fmt::format("refused-{}", one.id);
  return {item,
          one.id,
          TimeText(one.time_ms),
          one.kind,
          one.by,
          one.name,
          one.reason,
          one.rows,
          one.not_kept,
          one.choices.is_restricted,
          one.choices.keep_years};
}

absl::Status ListAlerts(Context& context, office::Waiting& waiting, bool with_records, OfficeAlerts& alerts) {
  office::Vault& vault = context.vault();
  alerts.has_vault = true;
  alerts.on_server = vault.is_on_server();
  RETURN_IF_ERROR(ListRecoveryTasks(context, alerts, with_records));
  RETURN_IF_ERROR(ListUnsent(context, with_records, alerts));
  RETURN_IF_ERROR(CountExpiring(vault, alerts));
  ASSIGN_OR_RETURN(const office::ColumnQuestions questions, office::MappingStore(vault).Questions());
  for (const office::ColumnQuestion& one : questions)
    alerts.columns.push_back({one.Item(), TimeText(one.time_ms), one.table, one.column});
  ASSIGN_OR_RETURN(const std::optional<uint64_t> backup_ms, waiting.LastBackUpMs());
  if (backup_ms) alerts.last_backup = TimeText(*backup_ms);
  ASSIGN_OR_RETURN(alerts.lists_due, office::HasDueLists(context.profile(), vault));
  ASSIGN_OR_RETURN(alerts.backup_failure, vault.backups().BackupFailure());
  return absl::OkStatus();
}

absl::Status RevokeMissingAttestations(Context& context, bool yes) {
  const auto ask = [&](const office::Lost&, const std::string& question) {
    if (yes) context.options().warn(question);
    return context.Confirm(yes, question);
  };
  RETURN_IF_ERROR(context.OpenRegistrar());
  RETURN_IF_ERROR(office::BeginPublishing(context.registrar(), context.vault(), ask).status());
  // Somebody else may have asked for the same.
  office::Approvals approvals(context.vault(), NowMs());
  ASSIGN_OR_RETURN(const std::vector<office::ApprovalRequest> requests, approvals.Requests());
  for (const office::ApprovalRequest& one : requests) {
    if (office::RevokesLost(one.intent)) RETURN_IF_ERROR(approvals.Lapse(one.number, "not_needed"));
  }
  return absl::OkStatus();
}

absl::Status ListRecoveryTasks(Context& context, RecoveryTasks& tasks, bool with_records) {
  office::Vault& vault = context.vault();
  office::RecoveryNotes notes(vault);
  ASSIGN_OR_RETURN(tasks.restoring, notes.IsRestoring());
  ASSIGN_OR_RETURN(const std::vector<office::RowHold> holds, notes.Holds());
  for (const office::RowHold& hold : holds)
    tasks.held.push_back({fmt::format("lost-{}", hold.entry_index), TimeText(hold.time_ms), hold.not_valid});
  ASSIGN_OR_RETURN(const auto losses, office::Fallback(vault).ToEnterAgain());
  for (const auto& [item, since_ms] : losses) tasks.enter_again.push_back({item, TimeText(since_ms)});
  ASSIGN_OR_RETURN(const auto changes, notes.Undecided());
  std::vector<RecordId> ids;
  for (const auto& [id, change] : changes) {
    ASSIGN_OR_RETURN(const office::Access access, vault.records().AccessTo(id));
    if (access == office::Access::kChange) ids.push_back(id);
  }
  tasks.undecided_count = ids.size();
  if (!with_records) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<RecordView> views, context.View(ids, IfWithheld::kNumberOnly));
  for (const RecordView& view : views) {
    ASSIGN_OR_RETURN(const office::Version version, vault.records().Get(view.id));
    const auto [change, advice] =
        WordsFor(changes.at(view.id), version.undecided == ledger::Status::kRevoked);
    tasks.undecided.push_back({NumbersOfView(view), change, advice});
  }
  return absl::OkStatus();
}

absl::StatusOr<ListRevived::Reply> ListRevived::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const std::vector<office::Doubt> all, office::FindRevived(context.vault()));
  ASSIGN_OR_RETURN(const auto views, context.ViewById(IdsIn(all), IfWithheld::kNumberOnly));
  Reply reply;
  for (const auto& [id, against, why] : all) {
    if (!views.contains(id)) continue;
    ASSIGN_OR_RETURN(const office::Version earlier, against == office::kNoRecord
                                                        ? office::Version()
                                                        : context.vault().records().Get(against));
    reply.records.push_back({NumbersOfView(views.at(id)), earlier.attestation, std::string(why)});
  }
  return reply;
}

absl::StatusOr<Tasks> SummarizeTasks::Run(Context& context) const {
  return CollectTasks(context, {}, /*with_records=*/false,
                      without_imports ? office::Imports::kLeftOut : office::Imports::kIncluded);
}

absl::StatusOr<Tasks> ListTasks::Run(Context& context) const {
  ASSIGN_OR_RETURN(Tasks tasks, CollectTasks(context, *this, !without_records));
  if (!checks_merged_keys || !tasks.has_vault || context.vault().merged().empty()) return tasks;
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(context.profile()));
  tasks.merged_keys_valid = !std::ranges::all_of(context.vault().merged(), [&](const auto& merged) {
    return office::AreKeysStopped(trust, context.profile().agency, merged);
  });
  return tasks;
}

absl::StatusOr<ExportRefused::Reply> ExportRefused::Run(Context& context) const {
  if (refused == 0 || out.empty())
    return absl::InvalidArgumentError("--refused requires a number from 1, and --out");
  ASSIGN_OR_RETURN(office::Waiting waiting, OpenTasksAfter(context, *this));
  ASSIGN_OR_RETURN(const office::Unpublished one, waiting.RefusedInFull(refused));
  if (one.kind == office::Unpublished::kFile)
    return absl::FailedPreconditionError("nothing is kept of a file that was refused as a whole");
  RETURN_IF_ERROR(files::WriteFileAtomically(out, one.text, 0600));
  if (!mapping_out.empty()) RETURN_IF_ERROR(files::WriteFileAtomically(mapping_out, one.mapping, 0600));
  return Reply{{RefusedInputOf(one)}, out};
}

}  // namespace symbolon::app
