#include "office/publish/unapplied_statuses.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "office/publish/lines_text.h"
#include "office/vault/cases/cases.h"

namespace symbolon::office {
namespace {

Case CaseOfUnapplied(Vault& vault, RecordId id, Act act, uint32_t mark) {
  const std::string status = act == Act::kRevoke ? "revoked" : "suspended";
  return {.reason = kCaseEndedElsewhere,
          .record = id,
          .evidence = mark == 0 ? status
                                : fmt::format("{}, by the row with the checksum {:03x}", status, mark % 4096),
          .source = mark == 0 ? vault.log().author().source.name : ""};
}

// Release 0.7.0 took a paper's second loss for a repeated row, and offered no other answer than to keep it valid.
bool MayHaveMissedReturn(const Case& known, Act act) {
  return act == Act::kSuspend && DescribeUnapplied(known).why == "unknown";
}

}  // namespace

void UnappliedStatuses::Add(RecordId id, Act act, const Row& row, bool needs_case) {
  counted_.try_emplace({id, act}, row.line);
  if (needs_case) to_ask_.try_emplace({id, act}, row);
}

absl::StatusOr<bool> UnappliedStatuses::IsAnswered(Vault& vault, RecordId id, Act act, uint32_t mark) {
  ASSIGN_OR_RETURN(const std::optional<Case> known,
                   Cases(vault).FindEqual(CaseOfUnapplied(vault, id, act, mark)));
  return known && known->state != Case::kOpen && !MayHaveMissedReturn(*known, act);
}

absl::Status UnappliedStatuses::AskAboutReturned(Vault& vault, RecordId id, const Row& row,
                                                 const std::string& table) {
  Case one = CaseOfUnapplied(vault, id, Act::kSuspend, row.mark);
  one.reason = kCaseReturnedRow;
  one.source = vault.log().author().source.name;
  one.origin = fmt::format("{}, line {}", table, row.line);
  RETURN_IF_ERROR(Cases(vault).Withdraw(one));  // An answer to an earlier return says nothing about this one.
  return Cases(vault).Open(one);
}

absl::Status UnappliedStatuses::OpenCases(Vault& vault, const std::string& table) const {
  RETURN_IF_ERROR(unknown_numbers_.Store(vault, table));
  size_t open = 0;
  for (const auto& [change, row] : to_ask_) {
    Case one = CaseOfUnapplied(vault, change.first, change.second, row.mark);
    one.origin = OriginOfUnapplied(table, row.line, row.why);
    ASSIGN_OR_RETURN(const std::optional<Case> known, Cases(vault).FindEqual(one));
    if (known && (row.why != NotApplied::kOverruled || !MayHaveMissedReturn(*known, change.second))) continue;
    if (known) RETURN_IF_ERROR(Cases(vault).Withdraw(one));
    RETURN_IF_ERROR(Cases(vault).Open(one));
    if (++open == kMostCasesOfTable) break;
  }
  return absl::OkStatus();
}

void UnappliedStatuses::Report(PublishSummary& summary, const std::string& why) const {
  if (counted_.empty()) return;
  std::vector<uint64_t> lines;
  for (const auto& [change, line] : counted_) {
    ++(change.second == Act::kRevoke ? summary.not_revoked : summary.not_suspended);
    lines.push_back(line);
  }
  std::ranges::sort(lines);
  summary.sums.push_back({"", "statuses_not_applied",
                          fmt::format("{} of the table's revocations and {} of its suspensions were not "
                                      "applied ({}). Those papers stay valid "
                                      "until you mend the table, or change the records by hand. `symbolon "
                                      "records cases` lists those that a row may mean.{}{}",
                                      summary.not_revoked, summary.not_suspended, LinesText(lines),
                                      why.empty() ? "" : " ", why)});
}

}  // namespace symbolon::office
