#include "office/publish/table_notes.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "office/admission/admitter.h"
#include "office/admission/known.h"
#include "office/executor/executor.h"
#include "office/publish/withdrawn_values.h"
#include "office/rules/guarantees.h"
#include "office/rules/hold.h"
#include "office/rules/unapplied_case.h"
#include "office/vault/cases/cases.h"
#include "office/vault/offices/offices.h"
#include "office/vault/sources/survivors.h"
#include "office/vault/tasks/refusals_of.h"

namespace symbolon::office {

// A register normally cancels its duplicates, so a revoked row concerns the survivor only if it has a grave ground.
absl::Status TableNotes::AddForSurvivor(const ImportedRow& row, const Comparison& found) {
  const bool revokes = row.status == RowStatus::kRevoked && IsGraveGround(vault_.log().why().ground);
  const bool is_own =
      found.known == Known::kEnded || found.known == Known::kRevokedInRegister || found.is_erased;
  const auto ended = is_own ? found.newest : found.ended_with_number;
  if (!ended || (!revokes && row.IsLeftOut())) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::optional<SurvivorLink> link, SurvivorLinkOf(vault_, *ended));
  if (!link) return absl::OkStatus();
  if (row.status != RowStatus::kSuspended && !revokes && found.returning) {
    HeldRecord values{.number = row.key, .record = *row.record, .written = row.written};
    duplicates_.push_back({.record = *ended,
                           .against = link->survivor,
                           .origin = fmt::format(", line {}", row.line),
                           .row = std::make_shared<const HeldRecord>(std::move(values))});
  }
  // A suspension that the duplicate has already is no news. The clerk has seen it, or has had its case.
  // A provisional one does not count, because no applied table has asked for it.
  const bool is_known =
      row.status == RowStatus::kSuspended && found.returning &&
      !std::ranges::all_of(LiftableCauses(found.returning->causes, {source()}), &Cause::is_provisional);
  if (!row.status || is_known) return absl::OkStatus();
  if (row.status == RowStatus::kSuspended) suspended_duplicates_.emplace_back(*ended, *row.record);
  return AddCasesOfSurvivor(vault_, *ended, &*row.record, source(), *row.status, for_others_);
}

absl::StatusOr<std::vector<Case>> TableNotes::CasesWithNumberOf(const ImportedRow& row,
                                                                const Comparison& found) {
  if (!held_numbers_) {
    ASSIGN_OR_RETURN(held_numbers_, Cases(vault_).HeldNumbers());
  }
  if (held_numbers_->empty()) return std::vector<Case>();
  const uint64_t key = vault_.hashes().NumberKey(*row.record->type, row.key,
                                                 found.before ? found.before->office : std::nullopt);
  return std::ranges::binary_search(*held_numbers_, key) ? Cases(vault_).WithNumber(key)
                                                         : std::vector<Case>();
}

absl::Status TableNotes::AddRestored(const ImportedRow& row, const Comparison& found,
                                     const RowPolicy& policy) {
  if (found.known != Known::kEnded || row.has_only_status) return absl::OkStatus();
  if (row.status == RowStatus::kRevoked) {
    ASSIGN_OR_RETURN(const std::vector<Case> earlier, CasesWithNumberOf(row, found));
    for (const Case& one : earlier) {
      if (one.state == Case::kOpen && HasObjection(one.objections, Objection::kRestored) &&
          source().HasName(one.source))
        settled_.push_back(one.id);
    }
  }
  if (row.status != RowStatus::kValid || policy.again || found.ending != Ending::kByTable ||
      found.is_erased || HasOtherNames(found) || counted_cases_ >= kMostCasesOfTable)
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<Case> earlier, CasesWithNumberOf(row, found));
  if (std::ranges::count(earlier, Case::kDismissed, &Case::state) > 0) return absl::OkStatus();
  ASSIGN_OR_RETURN(const RecordFacts facts, Admitter(vault_).Gather(*row.record, row.key, found));
  const auto is_own = [&](SourceId id) { return source().HasId(id); };
  if (facts.revoked_by.empty() || !std::ranges::all_of(facts.revoked_by, is_own)) return absl::OkStatus();
  Case& one =
      held_.emplace_back(CaseOfRow({.number = row.key, .record = *row.record, .written = row.written}, found,
                                   {{}, {{Objection::kRestored}}}, {.again = true}, vault_.log().author()));
  one.origin = fmt::format(", line {}", row.line);
  one.keep_years = keep_years_;
  ++counted_cases_;
  return absl::OkStatus();
}

absl::Status TableNotes::AddSettledRefusals(const ImportedRow& row) {
  if (!refusals_) {
    refusals_.emplace();
    RefusalStore store = RefusalsOf(vault_);
    ASSIGN_OR_RETURN(const std::vector<uint64_t> ids,
                     store.Of(vault_.log().actor(), {.most = kMostCasesOfTable}));
    for (const uint64_t id : ids) {
      ASSIGN_OR_RETURN(const std::optional<Unpublished> head, store.Head(id));
      if (!head || head->kind != Unpublished::kRows) continue;
      ASSIGN_OR_RETURN(const std::vector<uint64_t> numbers, store.NumbersOf(id));
      for (const uint64_t number : numbers) refusals_->emplace(number, id);
    }
  }
  if (refusals_->empty() || row.has_only_status) return absl::OkStatus();
  const auto [first, end] = refusals_->equal_range(vault_.hashes().NumberKey(*row.record->type, row.key));
  settled_refusals_.insert(settled_refusals_.end(), first, end);
  return absl::OkStatus();
}

absl::Status TableNotes::AddSettledConflicts(const ImportedRow& row, const Comparison& found) {
  if ((found.known != Known::kUnchanged && found.known != Known::kChanged) || !found.merge.conflicts.empty())
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<Case> earlier, CasesWithNumberOf(row, found));
  for (const Case& one : earlier) {
    // A narrower table of the same source says nothing about the values in conflict.
    if (one.state == Case::kOpen && IsAboutSomeValues(one) && one.IsOfSeries(*row.record) &&
        source().HasId(IdOfSource(one.source)) &&
        (one.unmapped.none() || (source().unmapped & ~one.unmapped).none()))
      settled_.push_back(one.id);
  }
  return absl::OkStatus();
}

bool SaysCancelled(const Refusal& warning) {
  return warning.reason == identity::RejectCode::kStruckRow ||
         (warning.reason == identity::RejectCode::kMarkedRow && !warning.column.empty());
}

absl::Status TableNotes::Add(const ImportedRow& row, const Comparison& found, const Admission& admission,
                             const RowPolicy& policy) {
  const std::string& source = this->source().name;
  if (auto plan = PlanLastRow(found); plan && !row.IsLeftOut()) last_rows_.push_back(*std::move(plan));
  if (found.of_other_office && row.status == RowStatus::kValid) {
    Case over{.reason = kCaseEndedElsewhere,
              .record = *found.of_other_office,
              .evidence = "suspended",
              .source = source};
    ASSIGN_OR_RETURN(const std::optional<Case::State> known, Cases(vault_).StateOf(over));
    if (known) for_others_.to_withdraw.push_back(std::move(over));
  }
  RETURN_IF_ERROR(AddForSurvivor(row, found));
  // Its case would publish the row without showing the doubts.
  if (admission.doubts.empty() || row.IsLeftOut()) RETURN_IF_ERROR(AddRestored(row, found, policy));
  // Holding such a row, or leaving it out, does not end the certificate that its entry has already.
  const std::optional<RecordId> published =
      found.known == Known::kNew ? admission.facts.duplicate : found.newest;
  if (published && row.status <= RowStatus::kValid && counted_cases_ < kMostCasesOfTable &&
      std::ranges::any_of(row.warnings, SaysCancelled)) {
    Case marked{kCaseEndedElsewhere, *published, kNoRecord, "revoked",
                OriginOfUnapplied(source, row.line, NotApplied::kDoubtfulRow)};
    marked.source = source;
    ASSIGN_OR_RETURN(const std::optional<Case::State> known, Cases(vault_).StateOf(marked));
    counted_cases_ += !known;
    if (!known) for_others_.to_open.push_back(std::move(marked));
  }
  if (admission.action != RowDecision::kRefuse) RETURN_IF_ERROR(AddSettledRefusals(row));
  for (const RecordId visa : found.doubtful_visas) {
    for_others_.to_open.push_back({.reason = kCaseVisaMayHaveEnded,
                                   .record = visa,
                                   .evidence = std::string(kRowStatusNames[static_cast<size_t>(*row.status)]),
                                   .source = source});
  }
  Objections withdrawn = ObjectionsOfWithdrawnValues(row, found, admission);
  const bool is_held = admission.needs_case() || !withdrawn.empty();
  if (!is_held) RETURN_IF_ERROR(AddSettledConflicts(row, found));
  const bool ends_others =
      found.of_other_office && (row.status == RowStatus::kRevoked || row.status == RowStatus::kSuspended);
  if ((!is_held && !ends_others) || counted_cases_ >= kMostCasesOfTable) return absl::OkStatus();
  Case one;
  if (is_held) {
    Admission asked = admission;
    if (!withdrawn.empty()) asked.objections = std::move(withdrawn);
    one = CaseOfRow({.number = row.key, .record = *row.record, .written = row.written}, found, asked, policy,
                    vault_.log().author());
    one.origin = fmt::format(", line {}", row.line);
    one.keep_years = keep_years_;
  } else {
    ASSIGN_OR_RETURN(const OfficeEntry office, vault_.log().office() == kWholeAgency
                                                   ? OfficeEntry()
                                                   : Offices(vault_).Get(vault_.log().office()));
    one = {kCaseEndedElsewhere, *found.of_other_office, kNoRecord,
           std::string(kRowStatusNames[static_cast<size_t>(*row.status)]), office.name};
    one.source = source;
  }
  ASSIGN_OR_RETURN(const std::optional<Case::State> known, Cases(vault_).StateOf(one));
  if (known.value_or(Case::kOpen) != Case::kOpen) return absl::OkStatus();
  ++counted_cases_;
  (is_held ? held_ : for_others_.to_open).push_back(std::move(one));
  return absl::OkStatus();
}

absl::Status TableNotes::OfferReturn(Case duplicate) {
  ASSIGN_OR_RETURN(const std::optional<RecordId> valid, CurrentSurvivorOf(vault_, duplicate.record));
  ASSIGN_OR_RETURN(const RecordId newest, vault_.records().NewestVersionOf(duplicate.against));
  ASSIGN_OR_RETURN(const StoredVersion survivor, ReadStored(vault_, newest));
  if (valid || survivor.ending != Ending::kByTable) return absl::OkStatus();
  HeldRecord row{
      .number = duplicate.row->number, .record = duplicate.row->record, .written = duplicate.row->written};
  const RowPolicy policy{.again = true, .status = RowStatus::kValid, .entrance = RowPolicy::kTable};
  ASSIGN_OR_RETURN(const Comparison found, CompareWithVault(vault_, row.record, row.number));
  ASSIGN_OR_RETURN(const Admission admission, Admitter(vault_).Judge(row.record, row.number, found, policy));
  if (!admission.needs_case()) return absl::OkStatus();
  held_.push_back(CaseOfRow(std::move(row), found, admission, policy, vault_.log().author()));
  held_.back().origin = std::move(duplicate.origin);
  held_.back().keep_years = keep_years_;
  return absl::OkStatus();
}

absl::Status TableNotes::Store(const std::string& table, uint64_t publication) {
  for (const LastRowPlan& plan : last_rows_) RETURN_IF_ERROR(Executor::ApplyLocal(vault_, plan));
  for (const uint64_t id : settled_) RETURN_IF_ERROR(Cases(vault_).Remove(id));
  for (const auto& [number, refusal] : settled_refusals_)
    RETURN_IF_ERROR(RefusalsOf(vault_).RemoveNumberOf(refusal, number));
  for (Case& one : duplicates_) RETURN_IF_ERROR(OfferReturn(std::move(one)));
  CaseChanges of_returned;
  for (const auto& [duplicate, values] : suspended_duplicates_)
    RETURN_IF_ERROR(
        AddCasesOfSurvivor(vault_, duplicate, &values, source(), RowStatus::kSuspended, of_returned));
  RETURN_IF_ERROR(of_returned.Apply(vault_));
  for (Case& one : held_) {
    one.origin.insert(0, table);
    one.publication = publication;
    RETURN_IF_ERROR(Cases(vault_).Open(one));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
