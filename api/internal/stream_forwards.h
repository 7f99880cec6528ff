#pragma once
// Tracks the small transactions that a Raft follower forwards on its stream to the leader, until each is answered.
//
// The overhead of a message exceeds the cost of a transaction, so transactions are batched. A transaction is sent at
// once only if no other transaction awaits an answer. Otherwise it is sent with the next message, or when the node
// flushes them, because the leader collects transactions for its next round (node/proposing/proposal_gate.h).

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "api/backend.h"
#include "api/internal/conversion.h"

namespace symbolon::api::internal {

// The maximum number of unanswered transactions on one stream.
inline constexpr int kMaxStreamForwards = 256;

// Not thread-safe.
class StreamForwards {
 public:
  using Clock = std::chrono::steady_clock;

  // Whether the transaction fits the stream's limits. The limits keep transactions from delaying the heartbeats and
  // votes on the same stream, even on a slow link.
  bool HasRoomFor(const Transaction& transaction) const {
    constexpr size_t kMaxBytesOfOne = 4 << 10, kMaxBytesOfAll = 64 << 10;
    const size_t bytes = BytesOf(transaction);
    return bytes <= kMaxBytesOfOne && bytes_ + bytes <= kMaxBytesOfAll &&
           waiting_.size() < kMaxStreamForwards;
  }

  // Deadlines must not decrease.
  void Add(const Transaction& transaction, Clock::time_point deadline, Done<Forwarded> done) {
    Write(transaction, &unsent_.emplace_back());
    unsent_.back().set_id(++last_id_);
    waiting_.emplace(last_id_, Waiting{BytesOf(transaction), deadline, std::move(done)});
    bytes_ += BytesOf(transaction);
  }

  bool empty() const { return waiting_.empty(); }
  // Whether the unsent transactions should be sent now, without waiting for another message to carry them.
  bool IsDue() const { return !unsent_.empty() && (hurried_ || waiting_.size() <= unsent_.size()); }
  // Makes IsDue() true if any transaction is unsent. Call it when they have waited long enough.
  void Hurry() { hurried_ = !unsent_.empty(); }
  std::vector<v1::ForwardRequest> TakeUnsent() {
    hurried_ = false;
    return std::exchange(unsent_, {});
  }

  // Removes and returns the callback for the answer with this id, or nullopt if nobody waits for it.
  std::optional<Done<Forwarded>> TakeAnswered(uint64_t id) {
    auto found = waiting_.extract(id);
    if (found.empty()) return std::nullopt;
    bytes_ -= found.mapped().bytes;
    return std::move(found.mapped().done);
  }

  // Removes the transactions whose deadline is not after `now`, so that they are not sent, and returns their callbacks.
  std::vector<Done<Forwarded>> TakeLate(Clock::time_point now) {
    std::vector<Done<Forwarded>> late;
    while (!waiting_.empty() && waiting_.begin()->second.deadline <= now) {
      late.push_back(*TakeAnswered(waiting_.begin()->first));
    }
    std::erase_if(unsent_,
                  [this](const v1::ForwardRequest& request) { return !waiting_.contains(request.id()); });
    return late;
  }

 private:
  struct Waiting {
    size_t bytes;
    Clock::time_point deadline;
    Done<Forwarded> done;
  };

  static size_t BytesOf(const Transaction& transaction) {
    return transaction.signed_bytes.size() + transaction.body.size();
  }

  std::map<uint64_t, Waiting> waiting_;  // by id, sent or not
  std::vector<v1::ForwardRequest> unsent_;
  size_t bytes_ = 0;  // the total size of the transactions in waiting_
  uint64_t last_id_ = 0;
  bool hurried_ = false;
};

}  // namespace symbolon::api::internal
