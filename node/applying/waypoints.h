#pragma once
// Keeps final heads that a follower has heard of, but whose entries it has not applied yet.
//
// Readers see a new state only when the node reaches a final head. If a follower that is slower than the network always went for
// the newest head, it would need longer for each than for the last. With these waypoints it reaches one every few entries.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

#include "ledger/proofs/head.h"

namespace symbolon::node {

// Not thread-safe.
class Waypoints {
 public:
  // `capacity` must be at least 2.
  explicit Waypoints(size_t capacity) : capacity_(capacity) {}

  bool empty() const { return by_size_.empty(); }
  bool Has(uint64_t size) const { return by_size_.contains(size); }

  // Keeps a head whose signatures the caller has checked. Beyond the capacity, it drops the one that leaves the smallest gap.
  void Add(const ledger::SignedHead& head);

  // Removes and returns the next head beyond `applied` entries, and drops all before it. That is the last one of at most
  // `within_reach` entries, or else the first one.
  std::optional<ledger::SignedHead> TakeNext(uint64_t applied, uint64_t within_reach);

 private:
  const size_t capacity_;
  std::map<uint64_t, ledger::SignedHead> by_size_;
};

}  // namespace symbolon::node
