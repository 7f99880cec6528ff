#pragma once

#include <optional>
#include <vector>

#include "consensus/configuration.h"
#include "consensus/types.h"

namespace symbolon::consensus {

// The configurations in a log, oldest first. The newest is in force, committed or not (thesis 4.1). Genesis
// stands at index 0 and is never cut.
class ConfigurationHistory {
 public:
  explicit ConfigurationHistory(Configuration genesis);

  // `configuration` is in force from `index` on, which must be past every index so far.
  void Append(Index index, Configuration configuration);

  // Forgets the configurations at `first` and after it.
  void TruncateFrom(Index first);

  const Configuration& newest() const { return items_.back().configuration; }
  Index newest_index() const { return items_.back().index; }
  // The configuration before the newest; genesis when there is no other.
  const Configuration& previous() const {
    return items_[items_.size() < 2 ? 0 : items_.size() - 2].configuration;
  }

  // The newest configuration at or before `index`.
  const Configuration& At(Index index) const;
  // The entry that names it; 0: genesis.
  Index IndexAt(Index index) const;
  // The one before it; genesis when there is no other.
  const Configuration& PreviousAt(Index index) const {
    return At(IndexAt(index) == Index(0) ? Index(0) : Before(IndexAt(index)));
  }

  // The entry that removed `node`, as of `index`. Nullopt when the node is a member there, or never was one.
  std::optional<Index> RemovalOf(NodeId node, Index index) const;

 private:
  friend class Fingerprint;

  struct Item {
    Index index;
    Configuration configuration;
  };
  std::vector<Item> items_;
};

}  // namespace symbolon::consensus
