#include "office/admission/inheritance.h"

#include <set>

#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/admission/people_check.h"
#include "office/rules/admit.h"
#include "office/rules/suspension.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/survivors.h"

namespace symbolon::office {
namespace {

// A suspension passes only once, so that a clerk can lift it although the source keeps listing the duplicate.
absl::StatusOr<bool> PassesSuspension(Vault& vault, SurvivorLink link, const CauseChange& change,
                                      const StoredVersion& survivor) {
  ASSIGN_OR_RETURN(const StoredVersion duplicate, ReadStored(vault, change.id));
  if (!duplicate.held || !survivor.held || std::ranges::includes(duplicate.causes, change.causes) ||
      AreDifferentDocuments(duplicate.held->record, survivor.held->record))
    return false;
  return IsStillDuplicate(vault, link);
}

// Returns whether any of the causes changes the survivor.
bool ChangeSurvivor(Act act, const StoredVersion& survivor, Causes causes, StatusDecisions& statuses) {
  std::erase_if(causes, [&](const Cause& cause) {
    return !IsInherited(cause) || survivor.causes.contains(cause) == (act == Act::kSuspend);
  });
  if (causes.empty()) return false;

  if (act == Act::kSuspend) {
    statuses.to_suspend.push_back({survivor.version.id, causes});
  } else {
    AdmitLifting(survivor, causes, statuses);
  }
  return true;
}

}  // namespace

// The survivor may have become a duplicate itself, so this follows the whole chain.
absl::StatusOr<bool> PassToSurvivor(Vault& vault, Act act, const CauseChange& change,
                                    StatusDecisions& statuses) {
  bool has_added = false;
  CauseChange next = change;
  for (std::set<RecordId> seen; seen.insert(next.id).second;) {
    ASSIGN_OR_RETURN(const std::optional<SurvivorLink> link, SurvivorLinkOf(vault, next.id));
    if (!link) break;
    ASSIGN_OR_RETURN(const RecordId id, vault.records().NewestVersionOf(link->survivor));
    ASSIGN_OR_RETURN(const Access access, vault.records().AccessTo(id));
    ASSIGN_OR_RETURN(const StoredVersion survivor, ReadToMakeValid(vault, id));
    ASSIGN_OR_RETURN(const bool passes,
                     act == Act::kSuspend ? PassesSuspension(vault, *link, next, survivor) : true);
    if (access != Access::kChange || survivor.version.undecided || !passes) break;
    ASSIGN_OR_RETURN(const Version duplicate, vault.records().Get(link->duplicate));
    Causes inherited;
    for (const Cause& cause : next.causes)
      inherited.insert(AsInherited(cause, duplicate.attestation.value()));
    has_added |= ChangeSurvivor(act, survivor, inherited, statuses);
    next = {id, std::move(inherited)};
  }
  return has_added;
}

absl::StatusOr<std::optional<Case>> CaseForSurvivor(Vault& vault, RecordId duplicate,
                                                    const identity::Record* values,
                                                    const std::string& source) {
  ASSIGN_OR_RETURN(const std::optional<RecordId> survivor, CurrentSurvivorOf(vault, duplicate));
  if (!survivor) return std::nullopt;
  ASSIGN_OR_RETURN(const HeldRecord kept, vault.records().Record(*survivor));
  if (values != nullptr && AreDifferentDocuments(*values, kept.record)) return std::nullopt;
  return Case{.reason = kCaseDuplicateEnded, .record = *survivor, .evidence = "suspended", .source = source};
}

}  // namespace symbolon::office
