#include "office/publish/unapplied_statuses.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "office/publish/row_statuses.h"
#include "office/vault/cases/cases.h"

namespace symbolon::office {

void UnappliedStatuses::Add(RecordId id, Act act, uint64_t line, bool needs_case, uint32_t row_mark) {
  counted_.try_emplace({id, act}, line);
  if (needs_case) to_ask_.try_emplace({id, act}, line, row_mark);
}

absl::Status UnappliedStatuses::OpenCases(Vault& vault, const std::string& table) const {
  size_t open = 0;
  for (const auto& [change, row] : to_ask_) {
    const auto [line, mark] = row;
    const std::string status = change.second == Act::kRevoke ? "revoked" : "suspended";
    const Case one{
        .reason = kCaseEndedElsewhere,
        .record = change.first,
        .evidence =
            mark == 0 ? status : fmt::format("{}, by the row with the checksum {:03x}", status, mark % 4096),
        .origin = fmt::format("{}, line {}", table, line),
        .source = mark == 0 ? vault.log().author().source.name : ""};
    ASSIGN_OR_RETURN(const std::optional<Case::State> known, Cases(vault).StateOf(one));
    if (known) continue;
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
