#include "office/publish/apply_statuses.h"

#include <algorithm>

#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/admission/people_check.h"
#include "office/publish/row_statuses.h"
#include "office/rules/admit.h"
#include "office/vault/cases/cases.h"
#include "office/vault/records/causes.h"
#include "office/vault/sources/survivors.h"

namespace symbolon::office {
namespace {

// A duplicate without a link to its survivor can tell of its suspension only by a case for each record of that event.
absl::Status TellSurvivorsOf(Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
  if (version.standing == Standing::kValid) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::optional<RecordId> survivor, CurrentSurvivorOf(vault, id));
  // The source may only have got a name, or an edited mapping, since it suspended the record.
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault, id));
  const bool is_news = std::ranges::none_of(suspension.causes, [&](const Cause& one) {
    return one.kind == Cause::kTable &&
           (one.source.empty() || vault.log().author().source.HasId(IdOfSource(one.source)));
  });
  return survivor || !is_news ? absl::OkStatus() : OpenCasesForSurvivors(vault, id);
}

// Tells whether a survivor has this cause only because the source had suspended its duplicate provisionally.
absl::StatusOr<bool> IsInheritedProvisionally(Vault& vault, const Cause& cause) {
  if (!cause.duplicate) return false;
  ASSIGN_OR_RETURN(const std::optional<RecordId> id,
                   vault.records().ByAttestation(AttestationNumber(*cause.duplicate)));
  if (!id) return false;
  ASSIGN_OR_RETURN(const Suspension of_duplicate, SuspensionOf(vault, *id));
  const Causes own = LiftableByTable(vault.log().author(), of_duplicate.causes);
  return !own.empty() && std::ranges::all_of(own, &Cause::is_provisional);
}

// A revocation or suspension ends the provisional suspension that has stood in for it.
absl::Status AddLifting(Vault& vault, const PlannedStatus& change, RecordId newest,
                        StatusDecisions& decisions) {
  ASSIGN_OR_RETURN(const StoredVersion stored, ReadToMakeValid(vault, newest));
  Causes lifted = LiftableByTable(vault.log().author(), stored.causes);
  if (change.is_provisional || change.act != Act::kReinstate) {
    for (const Cause& cause : Causes(lifted)) {
      if (cause.is_provisional) continue;
      ASSIGN_OR_RETURN(const bool is_inherited,
                       change.act == Act::kReinstate ? IsInheritedProvisionally(vault, cause) : false);
      if (!is_inherited) lifted.erase(cause);
    }
  }
  if (change.is_replaced) decisions.to_suspend.push_back({newest, {Cause::OfReplacement()}});
  AdmitLifting(stored, lifted, decisions);
  if (std::ranges::none_of(lifted, &Cause::is_provisional)) return absl::OkStatus();
  std::optional<RecordEvent::Kind>& event = decisions.to_reinstate.back().event;
  if (change.is_provisional) event = RecordEvent::kProvisionalLifted;
  if (change.is_of_other_table) event = RecordEvent::kProvisionalReplaced;
  return absl::OkStatus();
}

absl::Status AddEnding(Vault& vault, const PlannedStatus& change, RecordId newest,
                       StatusDecisions& decisions) {
  if (change.act == Act::kRevoke) {
    decisions.to_revoke.push_back(newest);
    return absl::OkStatus();
  }
  const Author& author = vault.log().author();
  decisions.to_suspend.push_back(
      {newest, {change.is_provisional ? Cause::Provisional(author.source.name) : author.TableCause()}});
  return TellSurvivorsOf(vault, newest);
}

}  // namespace

// Two rows may be one record. Then the one that is not valid counts. And others may have a reason of their own by now.
absl::Status ApplyStatuses(Vault& vault, const StatusChanges& statuses, Act act, const ApplyStep& step,
                           ConcurrentChanges* concurrent) {
  std::vector<const PlannedStatus*> all;
  for (const PlannedStatus& one : statuses.changes) {
    if (one.act == act || (act == Act::kReinstate && one.meanwhile == RowChange::kProvisionally))
      all.push_back(&one);
  }
  std::ranges::stable_sort(all, {}, &PlannedStatus::effect);
  for (size_t next = 0; next < all.size(); next += ledger::kMaxStatusChanges) {
    StatusDecisions decisions;
    for (const PlannedStatus* const one :
         std::span(all).subspan(next, std::min<size_t>(all.size() - next, ledger::kMaxStatusChanges))) {
      ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(one->id));
      const bool has_changed =
          concurrent != nullptr && (concurrent->HasChanged(one->id) || concurrent->HasChanged(newest));
      if (one->act == Act::kReinstate && (has_changed || statuses.not_valid.contains(one->id))) continue;
      RETURN_IF_ERROR((act == Act::kReinstate ? AddLifting : AddEnding)(vault, *one, newest, decisions));
    }
    RETURN_IF_ERROR(step(ChangePlan{std::move(decisions)}).status());
    if (concurrent != nullptr) RETURN_IF_ERROR(concurrent->LetOthersWork());
  }
  return absl::OkStatus();
}

absl::StatusOr<Applied> ApplyInPublication(Vault& vault, uint64_t publication, const ApplyStep& step,
                                           Plan plan) {
  Author author = vault.log().author();
  author.publication = publication;
  const OfficeLog::As as(vault.log(), std::move(author));
  return step(std::move(plan));
}

}  // namespace symbolon::office
