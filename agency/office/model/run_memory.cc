#include "office/model/run_memory.h"

#include <algorithm>

namespace symbolon::office {

std::optional<Act> RowChange::act() const {
  constexpr std::array kActs = {Act::kCorrect, Act::kRevoke, Act::kReinstate, Act::kSuspend};
  return kind < kActs.size() ? std::optional(kActs[kind]) : std::nullopt;
}

// A job that starts a little earlier than usual must not lose a day.
uint64_t RunMemory::AllowanceDays(uint64_t now_ms) const {
  constexpr uint64_t kDay = 24 * kMsOfHour;
  const uint64_t gap = last_table_ms == 0 ? 0 : now_ms - std::min(now_ms, last_table_ms);
  const uint64_t own = std::clamp<uint64_t>((gap + kDay - kAllowanceSharedMs) / kDay, 1, kMostAllowanceDays);
  return now_ms < shared_until_ms ? std::max(own, shared_days) : own;
}

std::vector<const RowChange*> RunMemory::InQuestion() const {
  const bool has_waiting = std::ranges::count(held, RowChange::kWaiting, &RowChange::state) > 0;
  std::vector<const RowChange*> rows;
  for (const RowChange& one : held) {
    if (has_waiting ? one.state == RowChange::kWaiting : is_overdue) rows.push_back(&one);
  }
  return rows;
}

std::span<const RowChange> RunMemory::HeldFor(uint64_t number) const {
  return std::ranges::equal_range(held, number, {}, &RowChange::number);
}

const RowChange* RunMemory::FindHeld(const RowChange& change) const {
  const std::span<const RowChange> all = HeldFor(change.number);
  const auto same = std::ranges::find(all, change.Key(), &RowChange::Key);
  return same == all.end() ? nullptr : &*same;
}

// Another row's damaged letters may stand for a sound name that is published, and must not take that away.
uint64_t OpenDoubt::Row::MarkForAnswer(identity::RejectCode doubt, DoubtAnswer answer) const {
  const bool is_damage =
      doubt == identity::RejectCode::kDamagedLetters || doubt == identity::RejectCode::kLegacyFont;
  return answer == DoubtAnswer::kReal || (answer == DoubtAnswer::kNone && is_damage) ? of_real : of_text;
}

OpenDoubt& RunMemory::DoubtLike(const OpenDoubt& like) {
  const auto same = std::ranges::find_if(
      doubts, [&](const OpenDoubt& one) { return one.column == like.column && one.reason == like.reason; });
  return same != doubts.end() ? *same
                              : doubts.emplace_back(like.column, like.reason, like.may_be_none, like.table);
}

bool RunMemory::HasRowFor(uint64_t number) const {
  return !HeldFor(number).empty() || std::ranges::any_of(doubts, [&](const OpenDoubt& doubt) {
    return std::ranges::binary_search(doubt.rows, number, {}, &OpenDoubt::Row::number);
  });
}

uint64_t DefaultAllowance(uint64_t records, uint64_t days) {
  constexpr uint64_t kLeast = 5, kRecordsPerDailyChange = 1000;
  return kLeast + records * days / kRecordsPerDailyChange;
}

}  // namespace symbolon::office
