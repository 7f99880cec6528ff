#include "office/publish/table_notes.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "office/admission/inheritance.h"
#include "office/executor/executor.h"
#include "office/rules/hold.h"
#include "office/rules/suspension.h"
#include "office/vault/records/causes.h"
#include "office/vault/staff/cases.h"
#include "office/vault/staff/offices.h"

namespace symbolon::office {

// A register normally cancels its duplicates, so a revoked row concerns the survivor only if it has a grave ground.
absl::Status TableNotes::AddForSurvivor(const ImportedRow& row, const Comparison& found) {
  const bool revokes = row.status == RowStatus::kRevoked && IsGraveGround(vault_.log().why().ground);
  const auto ended = found.known == Known::kEnded || found.is_erased ? found.newest : found.ended_with_number;
  if (!ended || (!revokes && row.status != RowStatus::kSuspended && row.status != RowStatus::kValid))
    return absl::OkStatus();
  ASSIGN_OR_RETURN(std::optional<Case> one,
                   CaseForSurvivor(vault_, *ended, &*row.record, vault_.log().author().source));
  if (!one) return absl::OkStatus();
  if (revokes) one->evidence = "revoked";
  std::vector<Case>& to_open = found.ended_with_number ? for_others_ : for_survivors_;
  (row.status == RowStatus::kValid ? withdrawn_ : to_open).push_back(*std::move(one));
  return absl::OkStatus();
}

absl::Status TableNotes::Add(const ImportedRow& row, const Comparison& found, const Admission& admission,
                             const RowPolicy& policy) {
  if (auto plan = PlanLastRow(found); plan && !row.IsLeftOut()) last_rows_.push_back(*std::move(plan));
  if (found.of_other_office && row.status == RowStatus::kValid) {
    Case over{.reason = kCaseEndedElsewhere,
              .record = *found.of_other_office,
              .evidence = "suspended",
              .source = vault_.log().author().source};
    ASSIGN_OR_RETURN(const std::optional<Case::State> known, Cases(vault_).StateOf(over));
    if (known) withdrawn_.push_back(std::move(over));
  }
  RETURN_IF_ERROR(AddForSurvivor(row, found));
  for (const RecordId visa : found.doubtful_visas) {
    for_others_.push_back({.reason = kCaseVisaMayHaveEnded,
                           .record = visa,
                           .evidence = std::string(kRowStatusNames[static_cast<size_t>(*row.status)]),
                           .source = vault_.log().author().source});
  }
  const bool is_held = admission.needs_case();
  if (!is_held && found.before && (found.before->by_hand || !found.before->behind.empty())) {
    // The source no longer gives the row that was in conflict.
    ASSIGN_OR_RETURN(const std::vector<Case> earlier, Cases(vault_).WithNumber(vault_.search().NumberKey(
                                                          *row.record->type, row.key, found.before->office)));
    for (const Case& one : earlier) {
      if (one.reason == kConflict && one.source == found.source && found.merge.conflicts.empty())
        settled_.push_back(one.id);
    }
  }
  const bool ends_others =
      found.of_other_office && (row.status == RowStatus::kRevoked || row.status == RowStatus::kSuspended);
  if ((!is_held && !ends_others) || counted_cases_ >= kMostCasesOfTable) return absl::OkStatus();
  Case one;
  if (is_held) {
    one = CaseOfRow({.number = row.key, .record = *row.record, .written = row.written}, found, admission,
                    policy);
    one.origin = fmt::format(", line {}", row.line);

    one.keep_years = keep_years_;
  } else {
    ASSIGN_OR_RETURN(const OfficeEntry office, vault_.log().office() == kWholeAgency
                                                   ? OfficeEntry()
                                                   : Offices(vault_).Get(vault_.log().office()));
    one = {kCaseEndedElsewhere, *found.of_other_office, kNoRecord,
           std::string(kRowStatusNames[static_cast<size_t>(*row.status)]), office.name};
  }
  one.source = vault_.log().author().source;
  ASSIGN_OR_RETURN(const std::optional<Case::State> known, Cases(vault_).StateOf(one));
  if (known.value_or(Case::kOpen) != Case::kOpen) return absl::OkStatus();
  ++counted_cases_;
  (is_held ? held_ : for_others_).push_back(std::move(one));
  return absl::OkStatus();
}

absl::Status TableNotes::Store(const std::string& table, uint64_t publication) {
  for (const LastRowPlan& plan : last_rows_) RETURN_IF_ERROR(Executor::ApplyLocal(vault_, plan));
  for (const uint64_t id : settled_) RETURN_IF_ERROR(Cases(vault_).Remove(id));
  for (Case& one : for_survivors_) {
    // A survivor that has followed the row needs no case, not even after a clerk has lifted that suspension.
    ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault_, one.record));
    const auto is_from_row = [&](const Cause& cause) { return IsInheritedFrom(cause, one.source); };
    if (one.evidence == "suspended" && std::ranges::any_of(suspension.causes, is_from_row))
      one.state = Case::kAccepted;
    RETURN_IF_ERROR(Cases(vault_).Open(one));
  }
  for (Case& one : held_) {
    one.origin.insert(0, table);
    one.publication = publication;
    RETURN_IF_ERROR(Cases(vault_).Open(one));
  }
  return absl::OkStatus();
}

absl::Status TableNotes::TellOtherOffices() {
  for (const Case& one : withdrawn_) RETURN_IF_ERROR(Cases(vault_).Withdraw(one));
  for (const Case& one : for_others_) RETURN_IF_ERROR(Cases(vault_).Open(one));
  return absl::OkStatus();
}

}  // namespace symbolon::office
