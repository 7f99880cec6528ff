#pragma once
// Detects nodes that are catching up. Such a voter answers, but signs no new heads: it cannot take the place of one that
// fails.
//
// A node catches up while its newest final head lacks entries that were final ten calls of Look ago. Every node can see that
// of every other, because they compare their heads (HeadComparer).

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <set>

namespace symbolon::node {

// Not thread-safe.
class CatchUpWatch {
 public:
  explicit CatchUpWatch(uint64_t self) : self_(self) {}

  // Another node has shown its newest head; size 0: it has none. `is_final`: a majority of the voters has signed it.
  void OnShown(uint64_t node, uint64_t size, bool is_final) {
    Note(node, LacksForLong(size) || StandsStill(size, shown_[node]));
    if (size > 0) shown_[node] = size;
    if (!is_final) return;
    final_size_ = std::max(final_size_, size);
    // What this node has missed while it was away counts at once.
    if (!has_heard_) std::fill(looks_.begin(), looks_.end(), final_size_);
    has_heard_ = true;
  }
  // Reports an unreachable node. Its last head counts until it shows another, which on a slow link queues behind the entries
  // that it lacks.
  void OnAway(uint64_t node) { Note(node, LacksForLong(shown_[node])); }

  // Call it once a second, with the size of this node's newest head.
  void Look(uint64_t own_size) {
    final_size_ = std::max(final_size_, own_size);
    if (looks_.size() == kLooks) looks_.pop_front();
    looks_.push_back(final_size_);
    Note(self_, Lacks(own_size) || StandsStill(own_size, shown_[self_]));
    shown_[self_] = own_size;
  }

  // Returns the numbers of the nodes that are catching up. Unreachable nodes may be among them.
  const std::set<uint64_t>& nodes() const { return nodes_; }
  // Returns the size of the largest final head that is known.
  uint64_t final_size() const { return final_size_; }

 private:
  static constexpr size_t kLooks = 10;
  // A lag of up to this many entries is ignored: it ends before anybody could be told.
  static constexpr uint64_t kFew = 16;

  bool Lacks(uint64_t size) const { return size < looks_.front() && looks_.front() - size > kFew; }
  bool LacksForLong(uint64_t size) const { return looks_.size() == kLooks && Lacks(size); }
  // For a node whose head has not moved, a single missing entry counts.
  bool StandsStill(uint64_t size, uint64_t before) const {
    return looks_.size() == kLooks && size == before && size < looks_.front();
  }
  void Note(uint64_t node, bool catches_up) {
    nodes_.erase(node);
    if (catches_up) nodes_.insert(node);
  }

  const uint64_t self_;
  std::deque<uint64_t> looks_;  // recent values of final_size_, the oldest first
  uint64_t final_size_ = 0;
  bool has_heard_ = false;
  std::map<uint64_t, uint64_t> shown_;  // the size of each node's last head
  std::set<uint64_t> nodes_;
};

}  // namespace symbolon::node
