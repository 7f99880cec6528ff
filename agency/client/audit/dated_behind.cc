#include "client/audit/dated_behind.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "base/status_macros.h"
#include "client/audit/saved_audit.h"
#include "client/files.h"
#include "ledger/proofs/trust.h"

namespace symbolon {
namespace {

constexpr char kDatedBehindFile[] = "/dated-behind";

bool IsDatedBehind(uint64_t date_ms, uint64_t head_time_ms) {
  return date_ms + ledger::kClocksDifferMs < head_time_ms;
}

}  // namespace

absl::Status AddDatedBehind(uint64_t size, uint64_t head_time_ms, const DateOfEntry& date_of,
                            std::vector<DatedBehind>& runs) {
  const uint64_t next = size + 1;
  const auto is_known = [&](const DatedBehind& run) {
    return run.first_entry <= next && run.head_time_ms >= head_time_ms;
  };
  if (std::ranges::any_of(runs, is_known)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const uint64_t date_ms, date_of(next));
  if (!IsDatedBehind(date_ms, head_time_ms)) return absl::OkStatus();
  runs.insert(std::ranges::upper_bound(runs, next, {}, &DatedBehind::first_entry),
              {.first_entry = next, .last_entry = next, .date_ms = date_ms, .head_time_ms = head_time_ms});
  return absl::OkStatus();
}

absl::Status ExtendDatedBehind(uint64_t size, uint64_t signed_ms, const DateOfEntry& date_of,
                               std::vector<DatedBehind>& runs) {
  for (DatedBehind& run : runs) {
    // Dates never decrease, so a binary search finds the last entry that is behind.
    for (uint64_t high = size; run.last_entry < high;) {
      const uint64_t middle = (run.last_entry + high + 1) / 2;
      ASSIGN_OR_RETURN(const uint64_t date_ms, date_of(middle));
      if (IsDatedBehind(date_ms, run.head_time_ms)) {
        run.last_entry = middle;
        run.until_ms = DatedBehind::kNoEnd;
      } else {
        high = middle - 1;
      }
    }
    // While all signers' clocks are still slow, the head does not say how late it is.
    if (run.until_ms == DatedBehind::kNoEnd && signed_ms >= run.head_time_ms) run.until_ms = signed_ms;
  }
  return absl::OkStatus();
}

Json DatedBehindJson(const std::vector<DatedBehind>& runs) {
  Json json = Json::array();
  for (const DatedBehind& run : runs) {
    json.push_back({{"first_entry", run.first_entry},
                    {"last_entry", run.last_entry},
                    {"head_time", TimeText(run.head_time_ms)},
                    {"until", run.until_ms == DatedBehind::kNoEnd ? Json() : Json(TimeText(run.until_ms))}});
  }
  return json;
}

std::string DescribeDatedBehind(const Json& run) {
  const uint64_t first = run.at("first_entry"), last = run.at("last_entry");
  return fmt::format(
      "{} dated before {}, although the nodes signed then that the ledger ended at entry {}. A clock was "
      "wrong.",
      first == last ? fmt::format("Entry {} is", first) : fmt::format("Entries {} to {} are", first, last),
      TextField(run, "head_time"), first - 1);
}

absl::Status SaveDatedBehind(const std::string& folder, const std::vector<DatedBehind>& runs) {
  Json rows = Json::array();
  for (const DatedBehind& run : runs)
    rows.push_back({run.first_entry, run.last_entry, run.date_ms, run.head_time_ms, run.until_ms});
  return SaveAudit(folder + kDatedBehindFile, {{}, {}, rows, {}});
}

absl::StatusOr<std::vector<DatedBehind>> LoadDatedBehind(const std::string& folder) {
  ASSIGN_OR_RETURN(const Json rows,
                   LoadSavedRows(folder + kDatedBehindFile,
                                 "the last report from before the entries which are dated behind"));
  std::vector<DatedBehind> runs;
  for (const Json& row : rows) runs.push_back({row.at(0), row.at(1), row.at(2), row.at(3), row.at(4)});
  return runs;
}

}  // namespace symbolon
