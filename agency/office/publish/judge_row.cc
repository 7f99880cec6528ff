#include "office/publish/judge_row.h"

#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/admission/other_visas.h"
#include "office/rules/admission_words.h"
#include "office/vault/cases/replaced_documents.h"
#include "office/vault/records/filings.h"
#include "tables/text/damaged_letters.h"

namespace symbolon::office {
namespace {

absl::Status NoteCorrection(Vault& vault, const ImportedRow& row, const Comparison& found, bool reinstates,
                            PublishSummary& summary) {
  ++summary.corrected;
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(found.newest.value_or(kNoRecord)));
  ASSIGN_OR_RETURN(const bool suspended, vault.records().IsSuspended(version.attestation));
  if (suspended && !reinstates) ++summary.still_suspended;
  if (summary.corrections.size() == kMaxShown) return absl::OkStatus();
  summary.corrections.push_back(
      {row.line, version.id, {row.key, *row.record}, found.before->replaces.has_value()});
  return absl::OkStatus();
}

void NoteKept(const ImportedRow& row, const Comparison& found, PublishSummary& summary) {
  if (found.kept_by_hand && summary.kept.size() < kMaxShown)
    summary.kept.push_back({row.line, *found.newest, found.before->by_hand->time_ms, {row.key, *row.record}});
}

// Each pair is told once: with both numbers if the other record is published, and by the lines if both are new.
absl::Status NoteTwice(Vault& vault, SurveyedRow& row, const Comparison& found, const RecordFacts& people,
                       PublishSummary& summary) {
  std::optional<Bytes> other;
  RecordId other_id{};
  if (people.duplicate) {
    other_id = *people.duplicate;
    ASSIGN_OR_RETURN(other, vault.search().NumberToShow(other_id));
  } else if (found.known == Known::kNew && !found.is_stranger) {
    ASSIGN_OR_RETURN(other, vault.search().SamePerson(*row.record, row.key, Standing::kValid, &other_id));
  }
  if (found.known != Known::kNew || other) {
    std::erase_if(row.warnings,
                  [](const auto& warning) { return warning.reason == identity::RejectCode::kSamePerson; });
  }
  if (other && found.known == Known::kNew) {
    ASSIGN_OR_RETURN(const OfficeId owner, Filings(vault).OwnerOf(other_id));
    if (owner == vault.log().office()) row.repeats = other_id;
  }
  if (other && summary.twice.size() < kMaxShown)
    summary.twice.push_back({row.line, other_id, {row.key, *row.record}, *std::move(other)});
  return absl::OkStatus();
}

absl::Status WarnOfDoubtfulVisas(Vault& vault, const Comparison& found, SurveyedRow& row) {
  for (const RecordId visa : found.doubtful_visas) {
    ASSIGN_OR_RETURN(const Access access, vault.records().AccessTo(visa));
    if (access == Access::kHidden) continue;
    row.remarks.push_back({"", kCaseVisaMayHaveEnded,
                           "This row may be about published visas whose zones have other optional data. They "
                           "stay valid until a clerk ends them: see `symbolon records cases`."});
    break;
  }
  return absl::OkStatus();
}

// A list of statuses publishes none of this row's values, and need not have the newest ones.
void ForgetDoubtsOfValues(SurveyedRow& row) {
  std::erase_if(row.warnings, [](const Refusal& warning) {
    return !warning.column.empty() && warning.reason != identity::RejectCode::kMarkedRow;
  });
  std::erase_if(row.remarks,
                [](const RecordProblem& one) { return one.reason == "changed_by_other_source"; });
}

Admission LeaveOut(SurveyedRow& row, std::vector<RecordProblem> warnings) {
  row.status = RowStatus::kLeaveOut;
  row.warnings.clear();
  row.remarks = std::move(warnings);
  return {{RowDecision::kLeaveOut}};
}

}  // namespace

RowPolicy PolicyOf(const PublishOptions& options, const ImportedRow& row) {
  return {.correct = options.correct && !row.has_only_status,
          .again = options.again && !row.has_only_status,
          .decision = options.decision,
          .status = row.status,
          .reading = row.reading,
          .entrance = RowPolicy::kTable,
          .changes_values = !row.has_only_status};
}

absl::StatusOr<RecordFacts> RowJudge::FactsOf(const SurveyedRow& row, const Comparison& found,
                                              const RowPolicy& policy) {
  RecordFacts facts;
  if (NeedsFacts(found, policy)) {
    ASSIGN_OR_RETURN(facts, admitter_ ? admitter_->Gather(*row.record, row.key, found) : RecordFacts());
    ASSIGN_OR_RETURN(facts.repeats_row, found.newest ? false : ended_.Hold(row, vault_));
    if (facts.replaces_valid_document)
      facts.replaces_valid_document = !ended_.Have(row.record->Get("replaces_document_number"));
    // No job makes a replaced document valid again.
    ASSIGN_OR_RETURN(const bool is_replaced, found.returning ? IsReplaced(*vault_, *row.record) : false);
    if (is_replaced) facts.causes.insert(Cause::OfReplacement());
  }
  ASSIGN_OR_RETURN(facts.may_be_expired,
                   vault_ != nullptr ? statuses_->WarnOfExpired(row, found, summary_) : false);
  return facts;
}

absl::Status RowJudge::NoteEffects(SurveyedRow& row, const Comparison& found, const Demand& demand,
                                   const Admission& decision) {
  Vault& vault = *vault_;
  RETURN_IF_ERROR(WarnOfDoubtfulVisas(vault, found, row));
  if (demand && demand->act != Act::kReinstate && found.newest && IsEvisa(*row.record->type)) {
    ASSIGN_OR_RETURN(const auto others,
                     WarningsOfOtherVisas(vault, {*found.newest}, vault.log().why().ground));
    row.remarks.insert(row.remarks.end(), others.begin(), others.end());
  }
  statuses_->Add(demand, row, found, decision);
  if (row.status == RowStatus::kLeaveOut &&
      (found.known == Known::kUnchanged || found.known == Known::kChanged))
    row.warnings.push_back({row.line, "", identity::RejectCode::kLeftOutButValid});
  if (decision.action == RowDecision::kRefuse || row.IsLeftOut()) return absl::OkStatus();
  if (!row.has_only_status) NoteKept(row, found, summary_);
  RETURN_IF_ERROR(NoteTwice(vault, row, found, decision.facts, summary_));
  if (found.known != Known::kChanged || !decision.attests()) return absl::OkStatus();
  const bool reinstates = demand && demand->act == Act::kReinstate && demand->remaining.empty();
  return NoteCorrection(vault, row, found, reinstates, summary_);
}

absl::StatusOr<Admission> RowJudge::Judge(SurveyedRow& row, const Comparison& found) {
  const RowPolicy policy = PolicyOf(options_, row);
  row.unmerged = found.unmerged;
  row.repeats = kNoRecord;
  if (row.has_only_status && ended_.Outrank(row, found)) return LeaveOut(row, {});
  const bool is_unknown = found.known == Known::kNew || found.known == Known::kUndecided;
  if (row.has_only_status && is_unknown && row.status != RowStatus::kLeaveOut &&
      (row.is_short || row.status == RowStatus::kValid)) {
    ASSIGN_OR_RETURN(auto warnings,
                     vault_ != nullptr ? statuses_->AddUnknown(row) : std::vector<RecordProblem>());
    return LeaveOut(row, std::move(warnings));
  }
  ASSIGN_OR_RETURN(const Demand demand,
                   vault_ != nullptr ? statuses_->DemandOf(row, found, NeedsFacts(found, policy)) : Demand());
  ASSIGN_OR_RETURN(RecordFacts facts, FactsOf(row, found, policy));
  ASSIGN_OR_RETURN(const bool is_overruled,
                   demand ? statuses_->IsOverruled(demand, row, row.cells, RecordOfRow(found)) : false);
  if (is_overruled) {
    ASSIGN_OR_RETURN(auto warnings, statuses_->WarningsOfOverruled(*demand, row, RecordOfRow(found)));
    return LeaveOut(row, std::move(warnings));
  }
  if (found.known == Known::kOtherPerson &&
      (row.status == RowStatus::kSuspended || row.status == RowStatus::kRevoked))
    RETURN_IF_ERROR(statuses_->AddRefused(row, row.cells).status());

  Admission decision = Admit(*row.record, row.warnings, found, std::move(facts), policy);
  if (row.IsLeftOut()) row.warnings.clear();
  row.remarks = decision.warnings;
  row.doubts = decision.doubts;
  if (row.has_only_status && !decision.attests()) ForgetDoubtsOfValues(row);
  row.objections = decision.objections.empty() ? "" : ExplainWaiting(decision);
  row.is_kept_refused = decision.is_answered;
  row.may_be_misread = found.has_other_names && found.before && !decision.is_answered &&
                       row.record->Get("birth_date") != found.before->record.Get("birth_date");
  if (vault_ != nullptr) RETURN_IF_ERROR(NoteEffects(row, found, demand, decision));
  return decision;
}

}  // namespace symbolon::office
