#include "office/publish/status_changes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "office/publish/lines_text.h"
#include "office/rules/suspension.h"

namespace symbolon::office {
namespace {

// Returns one member of each change with this effect, grouped by the act.
template <typename Value>
std::map<Act, std::vector<Value>> ByAct(const std::vector<PlannedStatus>& changes, StatusEffect effect,
                                        Value PlannedStatus::*member) {
  std::map<Act, std::vector<Value>> groups;
  for (const PlannedStatus& one : changes) {
    if (one.effect == effect) groups[one.act].push_back(one.*member);
  }
  return groups;
}

}  // namespace

void StatusChanges::Drop(const std::function<bool(const PlannedStatus&)>& is_dropped,
                         std::optional<NotApplied> why) {
  std::erase_if(changes, [&](const PlannedStatus& one) {
    if (one.effect == StatusEffect::kOnlyNoted || !is_dropped(one)) return false;
    if (one.act != Act::kReinstate && one.effect == StatusEffect::kChangesStatus)
      unapplied.Add(one.id, one.act, {one.line, why.value_or(NotApplied::kUnknown)}, why.has_value());
    return true;
  });
}

void StatusChanges::KeepOnlyEndings(bool only_certain) {
  std::erase_if(changes, [](const PlannedStatus& one) { return one.act == Act::kReinstate; });
  unapplied.unknown_numbers().WithdrawNothing();
  remaining.clear();
  returning.clear();
  if (only_certain) Drop([](const PlannedStatus& one) { return !one.is_certain; }, NotApplied::kDoubtfulRow);
}

absl::flat_hash_set<RecordId> StatusChanges::Ended() const {
  absl::flat_hash_set<RecordId> ids;
  for (const PlannedStatus& one : changes) {
    if (one.effect != StatusEffect::kOnlyNoted && one.act != Act::kReinstate) ids.insert(one.id);
  }
  return ids;
}

std::string StatusChanges::Question() const {
  const bool is_provisional = std::ranges::any_of(
      changes, [](const PlannedStatus& one) { return one.is_provisional && one.act == Act::kSuspend; });
  std::vector<std::string> parts;
  for (const auto& [act, lines] : ByAct(changes, StatusEffect::kChangesStatus, &PlannedStatus::line)) {
    parts.push_back(
        fmt::format("{} {} will be {} ({})", lines.size(), lines.size() == 1 ? "record" : "records",
                    act == Act::kRevoke    ? "revoked for ever"
                    : act == Act::kSuspend ? (is_provisional ? "suspended provisionally" : "suspended")
                                           : "valid again",
                    LinesText(lines)));
  }
  return parts.empty() ? "" : fmt::format("By their status in the table, {}.", fmt::join(parts, "; "));
}

void StatusChanges::AddTo(Intent& intent) const {
  // An approval must not bring back a record that has returned and ended again since.
  if (!returning.empty()) intent.content += IdRanges::Of({returning.begin(), returning.end()}).Text();
  std::vector<RecordId> changed;
  for (const StatusEffect effect : {StatusEffect::kChangesStatus, StatusEffect::kBesideOtherCause}) {
    for (const auto& [act, ids] : ByAct(changes, effect, &PlannedStatus::id)) {
      intent.counts[act] += ids.size();
      changed.insert(changed.end(), ids.begin(), ids.end());
      intent.content += fmt::format("{} {}", ActName(act), IdRanges::Of(ids).Text());
    }
  }
  if (changed.empty()) return;
  std::ranges::copy(intent.records.First(SIZE_MAX), std::back_inserter(changed));
  // A request that names a revoked version would lapse at once.
  std::erase_if(changed, [&](RecordId id) { return returning.contains(id); });
  intent.records = IdRanges::Of(std::move(changed));
  for (const PlannedStatus& one : changes) {
    if (one.row) intent.shown.push_back(fmt::format("{}: {}", ActName(one.act), one.whose));
  }
}

void StatusChanges::Report(PublishSummary& summary) const {
  summary.status_counts.clear();
  summary.status_changes.clear();
  for (const PlannedStatus& one : changes) {
    if (one.effect == StatusEffect::kChangesStatus) ++summary.status_counts[one.act];
    if (one.row) summary.status_changes.push_back({one.line, one.id, one.act, *one.row});
  }
}

void StatusChanges::WarnOfOtherCauses(PublishSummary& summary) const {
  const auto warn = [&](const std::set<uint64_t>& lines, const char* sentence) {
    if (!lines.empty())
      summary.warnings.push_back(
          SumOfLines("other_cause", sentence, std::vector(lines.begin(), lines.end())));
  };
  warn(with_graver_ground,
       "These records stay suspended for fraud, a death or a court order, because the ground `lost` lifts "
       "none of those.");
  warn(unconfirmed,
       "These records stay suspended, because only this list knows them, and it carries only statuses. Its "
       "next run lifts them once a register has listed them as valid.");
  std::set<uint64_t> replaced;
  for (const PlannedStatus& one : changes) {
    if (one.is_replaced) replaced.insert(one.line);
  }
  warn(replaced, "These documents stay suspended, because newer ones have replaced them.");
  if (remaining.empty()) return;
  summary.warnings.push_back(
      {"", "other_cause",
       fmt::format(
           "The table no longer suspends some records ({}), but they stay suspended for: {}.",
           LinesText(ByAct(changes, StatusEffect::kBesideOtherCause, &PlannedStatus::line)[Act::kReinstate]),
           CausesInWords(CauseNames(remaining)))});
}

}  // namespace symbolon::office
