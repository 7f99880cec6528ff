#include "office/vault/log/activity.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <unordered_map>
#include <utility>

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/log/log_line_facts.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kActivityDayMs = 86'400'000, kDaysShown = 7, kDaysBefore = 28, kLeastUnusual = 20;
constexpr double kTimesUsual = 3;

struct Total {
  uint64_t sum = 0, parts = 0;
  void Add(uint64_t count) { sum += count, ++parts; }
  double Average() const { return parts == 0 ? 0 : static_cast<double>(sum) / static_cast<double>(parts); }
};

}  // namespace

absl::Status CountActivity(Database& database, const VaultKey& key, const LogLine& line) {
  if (line.act == ActName(Act::kLapse)) return absl::OkStatus();  // whoever comes by writes that
  if (line.act == ActName(Act::kList)) return absl::OkStatus();   // Its reader has not chosen its rows.
  const uint64_t who = key.NumberHash("activity " + line.act + " " + absl::AsciiStrToLower(line.actor));
  const Bytes sealed = key.Seal(VaultKey::Sealed::kActivity, who, line.act + " " + line.actor);
  const uint64_t count =
      line.act == ActName(Act::kSearch) ? 1 : std::max<uint64_t>(1, RangesIn(line.records).count());
  return database.Run(
      "INSERT INTO activity VALUES (?, ?, ?, ?) ON CONFLICT (day, who) DO UPDATE SET "
      "count = activity.count + excluded.count",
      line.time_ms / kActivityDayMs, who, count, sealed);
}

absl::StatusOr<std::vector<UnusualDay>> FindUnusualDays(VaultWithLog& vault, uint64_t now_ms) {
  ASSIGN_OR_RETURN(const std::unique_ptr<Database> database, vault.storage().Connect());
  const VaultKey& key = vault.key();
  const uint64_t today = now_ms / kActivityDayMs;
  std::unordered_map<uint64_t, std::vector<std::pair<uint64_t, uint64_t>>> earlier;  // days and counts
  std::vector<UnusualDay> unusual;
  ASSIGN_OR_RETURN(Statement get, database->Use("SELECT who, count, sealed FROM activity WHERE day = ?"));
  for (uint64_t day = today - kDaysShown - kDaysBefore + 1; day <= today; ++day) {
    std::vector<UnusualDay> all;
    std::map<std::string, Total> by_act;
    for (get.Restart().Bind(0, day);;) {
      ASSIGN_OR_RETURN(const bool more, get.Step());
      if (!more) break;
      auto& days = earlier[get.Integer(0)];
      Total own;
      for (const auto& [then, count] : days) {
        if (then + kDaysBefore >= day) own.Add(count);
      }
      days.emplace_back(day, get.Integer(1));
      if (day + kDaysShown <= today) continue;
      const Bytes plain = key.Unseal(VaultKey::Sealed::kActivity, get.Integer(0), get.Blob(2)).value_or("");
      const size_t space = plain.find(' ');
      all.push_back({day * kActivityDayMs, plain.substr(space + 1), plain.substr(0, space), get.Integer(1),
                     own.Average(), own.parts == 0});
      by_act[all.back().act].Add(all.back().count);
    }
    for (UnusualDay& one : all) {
      if (one.is_first)
        one.usual = Total{by_act[one.act].sum - one.count, by_act[one.act].parts - 1}.Average();
      if (one.count >= kLeastUnusual && static_cast<double>(one.count) > kTimesUsual * one.usual)
        unusual.push_back(std::move(one));
    }
  }
  std::ranges::sort(unusual, std::greater(),
                    [](const UnusualDay& one) { return std::pair(one.time_ms, one.count); });
  return unusual;
}

absl::Status RemoveExpiredActivity(Database& database, uint64_t now_ms) {
  return database.Run(kForgetOldActivity, now_ms);
}

}  // namespace symbolon::office
