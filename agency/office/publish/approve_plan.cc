#include "office/publish/approve_plan.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/publish/lines_text.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/request_encoding.h"

namespace symbolon::office {
namespace {

std::string DecisionText(const TableInput& table, const TablePlan& plan) {
  return fmt::format(
      "{} of the rows may be records that were revoked, suspended or corrected. They will be {}: {}.",
      plan.rows.decided.size(), ledger::StatusName(*table.options.decision), LinesText(plan.rows.decided));
}

void LeaveOutApproved(const TablePlan& plan, Intent& intent) {
  for (const auto& [act, count] : plan.limit.approved) {
    if (intent.counts.contains(act) && !plan.limit.is_held)
      intent.counts[act] -= std::min(intent.counts[act], count);
  }
}

Intent IntentWithStatuses(const TableInput& table, const TablePlan& plan, const StatusChanges& statuses) {
  if (!plan.intent) return {};
  const uint64_t exported = table.options.out.empty() ? 0 : plan.survey.good;
  Intent intent = plan.intent->Finish(plan.survey.digest, exported, table.mapping.keep_years);
  if (!plan.run.brought_back().empty()) intent.counts[Act::kReinstate] = plan.run.brought_back().size();
  if (plan.run.superseded() > 0) {
    intent.counts[Act::kCorrect] += plan.run.superseded();
    intent.shown.push_back(plan.run.Question());
  }
  statuses.AddTo(intent);
  for (const auto& [act, count] : plan.new_not_valid) intent.counts[act] += count;
  plan.revoked_rows.AddTo(intent);
  LeaveOutApproved(plan, intent);
  if (plan.rows.decided.empty()) return intent;
  intent.counts[ActOf(*table.options.decision)] += plan.rows.decided.size();
  intent.shown.push_back(DecisionText(table, plan));
  intent.shown.insert(intent.shown.end(), plan.overrides.shown.begin(), plan.overrides.shown.end());
  return intent;
}

}  // namespace

absl::StatusOr<bool> NeedsIntent(Vault& vault) {
  ASSIGN_OR_RETURN(const ApprovalRules rules, Approvals(vault, NowMs()).Rules());
  if (!rules.empty() || !vault.log().author().lapse_guard) return !rules.empty();
  ASSIGN_OR_RETURN(const std::vector<uint64_t> guarded, StoredRequestNumbers(vault));
  return !guarded.empty();
}

std::vector<std::string> QuestionsOf(const TableInput& table, const TablePlan& plan) {
  std::vector<std::string> questions;
  if (!plan.run.brought_back().empty()) questions.push_back(plan.run.Question());
  if (!plan.rows.decided.empty()) questions.push_back(DecisionText(table, plan));
  if (std::string statuses = plan.statuses.Question(); !statuses.empty())
    questions.push_back(std::move(statuses));
  if (const uint64_t count = plan.summary.corrected; count > 0)
    questions.push_back(fmt::format("{} {} corrected. Certificates of the old {} will be refused.", count,
                                    count == 1 ? "record will be" : "records will be",
                                    count == 1 ? "version" : "versions"));
  return questions;
}

Intent IntentOfPlan(const TableInput& table, const TablePlan& plan) {
  return IntentWithStatuses(table, plan, plan.statuses);
}

Intent IntentOfEndings(const TablePlan& plan) {
  if (!plan.intent) return {};
  Intent intent = TableIntent().Finish(plan.survey.digest, 0, 0);
  plan.statuses.AddTo(intent);
  LeaveOutApproved(plan, intent);
  return intent;
}

// An approval from before an upgrade does not show the rows in doubt. They must not hold up what it does show.
absl::StatusOr<bool> KeepToApproval(Vault& vault, uint64_t now_ms, const TableInput& table, TablePlan& plan) {
  if (!plan.intent || std::ranges::none_of(plan.statuses.changes, &PlannedStatus::is_in_doubt)) return false;
  StatusChanges others = plan.statuses;
  others.Drop(&PlannedStatus::is_in_doubt, NotApplied::kUnconfirmed);
  Approvals approvals(vault, now_ms);
  ASSIGN_OR_RETURN(const bool covers_all, approvals.CoverTable(IntentOfPlan(table, plan)));
  ASSIGN_OR_RETURN(const bool covers_others, approvals.CoverTable(IntentWithStatuses(table, plan, others)));
  if (covers_all || !covers_others) return false;
  plan.statuses = std::move(others);
  return true;
}

}  // namespace symbolon::office
