#include "office/admission/survivor_cases.h"

#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/rules/guarantees.h"
#include "office/rules/suspension.h"
#include "office/vault/cases/cases.h"
#include "office/vault/sources/survivors.h"

namespace symbolon::office {
namespace {

// Returns what the survivor would be if it followed its duplicate's row.
RecordState AfterFollowing(RecordState survivor, const Source& source, RowStatus status) {
  const Causes own = LiftableCauses(survivor.causes, {source});
  if (status == RowStatus::kRevoked) survivor.is_published = false;
  if (status == RowStatus::kSuspended && own.empty()) survivor.causes.insert(Cause::OfTable(source.name));
  if (status == RowStatus::kValid)
    std::erase_if(survivor.causes,
                  [&](const Cause& cause) { return cause.duplicate && own.contains(cause); });
  return survivor;
}

}  // namespace

absl::Status CaseChanges::Apply(Vault& vault) const {
  for (const Case& one : to_withdraw) RETURN_IF_ERROR(Cases(vault).Withdraw(one));
  for (const Case& one : to_open) RETURN_IF_ERROR(Cases(vault).Open(one));
  return absl::OkStatus();
}

absl::Status AddCasesOfSurvivor(Vault& vault, RecordId duplicate, const identity::Record* values,
                                const Source& source, RowStatus status, CaseChanges& cases) {
  ASSIGN_OR_RETURN(const std::optional<RecordId> id, CurrentSurvivorOf(vault, duplicate));
  if (!id) return absl::OkStatus();
  ASSIGN_OR_RETURN(const StoredVersion survivor, ReadStored(vault, *id));
  if (values != nullptr && AreDifferentDocuments(*values, survivor.held->record)) return absl::OkStatus();
  const auto about = [&](RowStatus of_row) {
    return Case{.reason = kCaseDuplicateEnded,
                .record = *id,
                .evidence = std::string(kRowStatusNames[static_cast<size_t>(of_row)]),
                .origin = IsUnnamed(source.name) ? "" : source.name,
                .source = LineageOf(source.name)};
  };
  if (status == RowStatus::kValid) cases.to_withdraw.push_back(about(RowStatus::kSuspended));
  if (status == RowStatus::kSuspended) cases.to_withdraw.push_back(about(RowStatus::kValid));
  const RecordState now{.causes = survivor.causes};
  if (CheckGuarantees(now, AfterFollowing(now, source, status), {.source = source, .names_record = false})
          .other_record)
    cases.to_open.push_back(about(status));
  return absl::OkStatus();
}

}  // namespace symbolon::office
