#include "office/rules/death.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/rules/admit.h"
#include "office/rules/suspension.h"

namespace symbolon::office {
namespace {

absl::Status NotNow(const char* reason, const std::string& why) {
  return WithReason(absl::FailedPreconditionError(why), reason);
}

Intent IntentOfNotice(Act act, uint64_t notice, std::vector<RecordId> ids) {
  Intent intent = Intent::Of(act, std::move(ids));
  intent.shown = {fmt::format("notice {}", notice)};
  return intent;
}

absl::Status CheckIsOfDeceased(const ComparedRecord& one, bool by_hand) {
  if (!one.stored.held && !one.expired) return absl::NotFoundError("this record was erased");
  if (one.stored.held && !ProvesIdentity(*one.stored.held->record.type))
    return absl::InvalidArgumentError("a death suspends births and documents, but no deaths or marriages");
  // A revoked record is refused later, with the better reason.
  if (by_hand || one.is_marked || one.stored.version.standing != Standing::kValid) return absl::OkStatus();
  if (one.expired)
    return NotNow("no_match",
                  "nothing was suspended: this record has expired, so only its number can be compared. If "
                  "the register shows that it is the right one, add --by-hand");
  if (!one.is_match)
    return NotNow("no_match",
                  "nothing was suspended: a record does not match this death. It may be a twin's or a "
                  "namesake's. If it is the right one, add --by-hand");
  if (one.is_by_name_only || one.sex_differs)
    return NotNow(
        "weak_match",
        fmt::format("nothing was suspended: a record {}. It may be a namesake's. If it is "
                    "the right one, add --by-hand",
                    one.sex_differs ? "has another sex than this death" : "matches this death by name only"));
  return absl::OkStatus();
}

}  // namespace

absl::Status CheckDeathIsValid(const StoredNotice& notice, bool has_event, bool is_valid_on_ledger) {
  if (notice.type != "death")
    return absl::InvalidArgumentError("only a death suspends records. This notice is filed by dismissing it");
  if (has_event && notice.status == "valid" && is_valid_on_ledger) return absl::OkStatus();
  return NotNow("death_not_valid",
                "nothing was suspended: this death was revoked, suspended, withdrawn or erased. A "
                "correction may follow");
}

absl::StatusOr<Decided> DecideDeath(uint64_t notice, const std::vector<ComparedRecord>& records,
                                    bool by_hand) {
  for (const ComparedRecord& one : records) RETURN_IF_ERROR(CheckIsOfDeceased(one, by_hand));
  Decided decided{{Act::kSuspend}};
  std::vector<RecordId> ids;
  for (const ComparedRecord& one : records) {
    RETURN_IF_ERROR(CheckMaySuspend(one.stored));
    ids.push_back(one.stored.version.id);
    decided.plan.statuses.to_suspend.push_back({ids.back(), {Cause{Cause::kDeath, notice}}});
  }
  decided.intent = IntentOfNotice(Act::kSuspend, notice, std::move(ids));
  for (const ComparedRecord& one : records) {
    if (one.expired)
      decided.intent.shown.push_back(fmt::format("the expired record {} with attestation {}",
                                                 one.expired->number, AttestationText(one.stored.version)));
  }
  return decided;
}

absl::StatusOr<UnmarkDecision> DecideUndo(uint64_t notice, const std::vector<StoredVersion>& marked,
                                          const std::vector<RecordId>& named) {
  UnmarkDecision decision{.reinstatement = {{Act::kReinstate}}};
  StatusDecisions& statuses = decision.reinstatement.plan.statuses;
  auto& [reinstated, staying, causes] = decision.undone;
  for (const StoredVersion& one : marked) {
    if (!named.empty() && std::ranges::count(named, one.version.id) == 0) continue;
    Causes remaining = AdmitLifting(one, {Cause{Cause::kDeath, notice}}, statuses);
    if (one.version.standing != Standing::kValid) continue;  // it loses the cause, in case it returns
    (remaining.empty() ? reinstated : staying).push_back(one.version.id);
    causes.merge(remaining);
  }
  const size_t count = statuses.to_reinstate.size();
  if (count == 0 || count < std::set(named.begin(), named.end()).size())
    return NotNow("not_marked", "this notice has not suspended such a record, or that was undone before");
  decision.reinstatement.intent = IntentOfNotice(Act::kReinstate, notice, reinstated);
  return decision;
}

bool ProvesIdentity(const identity::RecordType& type) {
  return type.name != "death" && type.name != "marriage";
}

}  // namespace symbolon::office
