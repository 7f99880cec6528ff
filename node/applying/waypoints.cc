#include "node/applying/waypoints.h"

#include <iterator>
#include <utility>

namespace symbolon::node {

void Waypoints::Add(const ledger::SignedHead& head) {
  by_size_.try_emplace(head.head.size, head);
  if (by_size_.size() <= capacity_) return;
  const auto gap_without = [](auto at) { return std::next(at)->first - std::prev(at)->first; };
  auto dropped = std::next(by_size_.begin());
  for (auto at = dropped; std::next(at) != by_size_.end(); ++at) {
    if (gap_without(at) <= gap_without(dropped)) dropped = at;
  }
  by_size_.erase(dropped);
}

std::optional<ledger::SignedHead> Waypoints::TakeNext(uint64_t applied, uint64_t within_reach) {
  by_size_.erase(by_size_.begin(), by_size_.upper_bound(applied));
  if (by_size_.empty()) return std::nullopt;
  auto next = by_size_.upper_bound(within_reach);
  if (next != by_size_.begin()) --next;
  by_size_.erase(by_size_.begin(), next);
  return std::move(by_size_.extract(next).mapped());
}

}  // namespace symbolon::node
