#include "consensus/log/configuration_history.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <utility>

namespace symbolon::consensus {

ConfigurationHistory::ConfigurationHistory(Configuration genesis) {
  items_.push_back({Index(0), std::move(genesis)});
}

void ConfigurationHistory::Append(Index index, Configuration configuration) {
  assert(index > items_.back().index);
  items_.push_back({index, std::move(configuration)});
}

void ConfigurationHistory::TruncateFrom(Index first) {
  assert(first > Index(0));
  while (items_.back().index >= first) items_.pop_back();
}

const Configuration& ConfigurationHistory::At(Index index) const {
  auto after =
      std::find_if(items_.begin(), items_.end(), [&](const Item& item) { return item.index > index; });
  return std::prev(after)->configuration;
}

Index ConfigurationHistory::IndexAt(Index index) const {
  return std::find_if(items_.rbegin(), items_.rend(), [&](const Item& item) { return item.index <= index; })
      ->index;
}

std::optional<Index> ConfigurationHistory::RemovalOf(NodeId node, Index index) const {
  std::optional<Index> removal;
  for (auto item = items_.rbegin(); item != items_.rend(); ++item) {
    if (item->index > index) continue;
    if (item->configuration.IsMember(node)) return removal;
    removal = item->index;
  }
  return std::nullopt;
}

}  // namespace symbolon::consensus
