#include "office/vault/log/repeated_readings.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/status_macros.h"
#include "office/vault/base/merged_vault.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/log/log_index.h"
#include "office/vault/log/log_line_facts.h"
#include "office/vault/log/office_log.h"

namespace symbolon::office {
namespace {

// The search is bounded, because a line that it misses only causes one line too many.
absl::StatusOr<std::vector<LogLine>> RecentReadings(VaultWithLog& vault, Act act, std::string_view detail,
                                                    uint64_t now_ms) {
  constexpr uint64_t kRepeatMs = 3'600'000, kLogDayMs = 86'400'000;
  constexpr size_t kMostRecentLines = 32;
  const uint64_t since_ms = now_ms - std::min(kRepeatMs, now_ms % kLogDayMs);
  const Actor& actor = vault.log().actor();
  const LogQuery query{.actor = actor.name, .act = std::string(ActName(act))};
  Database& database = vault.storage().database();
  LogIndex index(database, vault.key());
  LogIndex::Span span{1, (uint64_t{1} << kMergedShift) - 1}, whole = span;
  // The ids of a withdrawn batch are given to other records, so earlier lines may mean other people.
  const LogQuery of_withdrawals{.act = std::string(ActName(Act::kWithdraw))};
  ASSIGN_OR_RETURN(const std::vector<uint64_t> withdrawals, index.TakeNewest(of_withdrawals, whole));
  if (!withdrawals.empty()) span.first = withdrawals[0] + 1;
  ASSIGN_OR_RETURN(std::vector<uint64_t> numbers, index.TakeNewest(query, span));
  numbers.resize(std::min(numbers.size(), kMostRecentLines));
  for (const uint64_t number : numbers) database.Expect(sql::kLogLines, number, number);
  std::vector<LogLine> recent;
  for (const uint64_t number : numbers) {
    ASSIGN_OR_RETURN(std::vector<LogLine> lines, vault.log().Read(number, number));
    LogLine& line = lines[0];
    if (line.time_ms < since_ms) break;
    if (line.time_ms <= now_ms && line.actor == actor.name && line.actor_kind == KindName(actor.kind) &&
        line.office == actor.office && line.act == query.act && line.detail == detail)
      recent.push_back(std::move(line));
  }
  return recent;
}

}  // namespace

absl::Status NoteReadingOnce(VaultWithLog& vault, Act act, std::vector<RecordId> ids, std::string_view detail,
                             uint64_t now_ms) {
  ASSIGN_OR_RETURN(const bool is_shared, vault.log().IsIndexed());
  if (!is_shared) return absl::OkStatus();
  const ReadScope reads = vault.CacheReads();
  ASSIGN_OR_RETURN(const std::vector<LogLine> recent, RecentReadings(vault, act, detail, now_ms));
  for (const LogLine& line : recent) {
    const IdRanges named = RangesIn(line.records);
    std::erase_if(ids, [&](RecordId id) { return named.Has(id); });
    if (ids.empty()) return absl::OkStatus();
  }
  return vault.log().NoteReading(act, ids, detail);
}

}  // namespace symbolon::office
