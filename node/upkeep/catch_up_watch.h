#pragma once
// Detects nodes that are catching up with the ledger. Such a node answers, but signs no new heads (a head is the
// ledger's size and Merkle root), so it cannot make up for a voter that fails.
//
// A node is catching up while its newest final (majority-signed) head lacks entries that were already final about ten
// seconds (ten calls of Look) ago. Nodes exchange their heads (HeadComparer), so each node can judge all the others.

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

  // Reports the size of another node's newest head, or 0 if it has no head. `is_final` says that a majority of the
  // voters has signed the head.
  void OnShown(uint64_t node, uint64_t size, bool is_final) {
    Note(node, LacksForLong(size) || StandsStill(size, shown_[node]));
    if (size > 0) shown_[node] = size;
    if (!is_final) return;
    final_size_ = std::max(final_size_, size);
    // At the first report after a start, entries that this node missed while down count as lag without any delay.
    if (!has_heard_) std::fill(looks_.begin(), looks_.end(), final_size_);
    has_heard_ = true;
  }
  // Reports an unreachable node, which is then judged by its last known head. On a slow link, a newer head may be
  // delayed by the transfer of the entries that the node lacks.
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
  // A lag of up to this many entries is ignored, because it would be over before it could be reported.
  static constexpr uint64_t kFew = 16;

  // Whether a head of this size is more than kFew entries behind the oldest sample in `looks_`.
  bool Lacks(uint64_t size) const { return size < looks_.front() && looks_.front() - size > kFew; }
  bool LacksForLong(uint64_t size) const { return looks_.size() == kLooks && Lacks(size); }
  // Whether the head has not grown since `before`, and is behind the oldest of kLooks samples, even by one entry.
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
