#include "client/audit/dated_ahead.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "base/status_macros.h"
#include "client/audit/saved_audit.h"
#include "client/files.h"
#include "ledger/proofs/trust.h"

namespace symbolon {
namespace {

constexpr char kDatedAheadFile[] = "/dated-ahead";

void MergeDatedAhead(DatedAhead added, std::vector<DatedAhead>& runs) {
  std::vector<DatedAhead> others;
  for (const DatedAhead& run : runs) {
    if (run.last_entry < added.first_entry || added.last_entry < run.first_entry) {
      others.push_back(run);
      continue;
    }
    added = {.first_entry = std::min(added.first_entry, run.first_entry),
             .last_entry = std::max(added.last_entry, run.last_entry),
             .head_time_ms = std::min(added.head_time_ms, run.head_time_ms),
             .from_ms = std::min(added.from_ms, run.from_ms),
             .until_ms = std::max(added.until_ms, run.until_ms)};
  }
  others.push_back(added);
  std::ranges::sort(others, {}, &DatedAhead::first_entry);
  runs = std::move(others);
}

}  // namespace

bool DatedAhead::MayInclude(uint64_t index, uint64_t date_ms) const {
  return index >= first_entry && date_ms <= until_ms + ledger::kClocksDifferMs;
}

absl::Status AddDatedAhead(uint64_t size, uint64_t head_time_ms, const DateOfEntry& date_of,
                           std::vector<DatedAhead>& runs) {
  if (size == 0) return absl::OkStatus();
  const uint64_t latest_ms = head_time_ms + ledger::kClocksDifferMs;
  ASSIGN_OR_RETURN(const uint64_t until_ms, date_of(size));
  if (until_ms <= latest_ms) return absl::OkStatus();
  // Dates never decrease, so a binary search finds the first entry that is ahead, and the date before it.
  uint64_t first = size, before_ms = 0;
  for (uint64_t low = 1; low < first;) {
    const uint64_t middle = (low + first) / 2;
    ASSIGN_OR_RETURN(const uint64_t date_ms, date_of(middle));
    if (date_ms > latest_ms) {
      first = middle;
    } else {
      low = middle + 1;
      before_ms = date_ms;
    }
  }
  // If the clock stayed fast for long, the date before the run is ahead too.
  const uint64_t lead_ms = std::min(until_ms - head_time_ms, head_time_ms);
  MergeDatedAhead({first, size, head_time_ms, std::min(before_ms, head_time_ms - lead_ms), until_ms}, runs);
  return absl::OkStatus();
}

Json DatedAheadJson(const std::vector<DatedAhead>& runs) {
  Json json = Json::array();
  for (const DatedAhead& run : runs) {
    json.push_back({{"first_entry", run.first_entry},
                    {"last_entry", run.last_entry},
                    {"head_time", TimeText(run.head_time_ms)},
                    {"from", TimeText(run.from_ms)},
                    {"until", TimeText(run.until_ms)}});
  }
  return json;
}

std::string DescribeDatedAhead(const Json& run) {
  const uint64_t first = run.at("first_entry"), last = run.at("last_entry");
  return fmt::format(
      "{} dated ahead, up to {}, although the nodes had signed entry {} by {}. A clock was wrong, so later "
      "entries "
      "with that date may be ahead too.",
      first == last ? fmt::format("Entry {} is", first) : fmt::format("Entries {} to {} are", first, last),
      TextField(run, "until"), first, TextField(run, "head_time"));
}

absl::Status SaveDatedAhead(const std::string& folder, const std::vector<DatedAhead>& runs) {
  Json rows = Json::array();
  for (const DatedAhead& run : runs)
    rows.push_back({run.first_entry, run.last_entry, run.head_time_ms, run.from_ms, run.until_ms});
  return SaveAudit(folder + kDatedAheadFile, {{}, {}, rows, {}});
}

absl::StatusOr<std::vector<DatedAhead>> LoadDatedAhead(const std::string& folder) {
  ASSIGN_OR_RETURN(const Json rows, LoadSavedRows(folder + kDatedAheadFile,
                                                  "a report that names the entries which are dated ahead"));
  std::vector<DatedAhead> runs;
  for (const Json& row : rows) runs.push_back({row.at(0), row.at(1), row.at(2), row.at(3), row.at(4)});
  return runs;
}

}  // namespace symbolon
