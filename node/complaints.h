#pragma once
// Finds a leader that keeps up its heartbeats and heads, but does not serve clients: docs/specification/consensus.md, "A leader must serve".
//
// A node complains about its leader when a good request fails again and again. One complaint proves nothing, because its
// sender may lie or have a bad link. When two voters complain, or f + 1 if that is more, the leader is replaced.

#include <absl/base/thread_annotations.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "consensus/configuration.h"
#include "node/runtime.h"

namespace symbolon::node {

// Thread-safe. Time is an argument.
class Complaints {
 public:
  // An honest leader may be busy, or its link may be slow.
  static constexpr std::chrono::seconds kPatienceWithDelay{30};

  enum class Failure : uint8_t {
    kDelay,        // no answer in time, or "try again later"
    kFalseAnswer,  // a refusal without reason, or a place in the log that holds something else
  };
  // Each has its own sequence of transactions, so serving one says nothing about another.
  struct Sender {
    std::string issuer;  // empty for decisions
    uint32_t key_id = 0;
    bool operator==(const Sender&) const = default;
  };
  // A transaction that the ledger would accept now.
  struct Transaction {
    Sender sender;
    Digest signed_digest;
  };

  explicit Complaints(std::chrono::milliseconds election_timeout) : election_timeout_(election_timeout) {}

  // In each tick in which a leader is known, also when it is this node.
  void OnLeader(consensus::NodeId leader, MonotonicTime now);
  // The last one, which may be silent now: it could be so just when a request runs out. 0: there was none.
  consensus::NodeId leader();

  // ---- what happens to the clients of this node
  // Judging a failed transaction takes time and memory. So this is true only twice in an election timeout for each agency.
  bool MayJudge(const std::string& agency, MonotonicTime now);
  // A delay does not count for an issuer that may have used up its share of the leader's disk. `free_bytes`: on this node's disk.
  void OnFailed(consensus::NodeId leader, const Transaction& transaction, Failure failure,
                uint64_t free_bytes, MonotonicTime now);
  // The ledger has accepted a transaction. Earlier failures of this sender are forgotten, under all leaders.
  void OnAccepted(const Sender& sender, uint64_t bytes);
  // A linearizable read that fails counts as a delay. One that is answered clears all such failures.
  void OnReadFailed(consensus::NodeId leader, MonotonicTime now);
  void OnReadAnswered();
  // Whether this node complains. It should tell the other nodes in each tick.
  bool Complains(consensus::NodeId leader, MonotonicTime now);

  // ---- what the nodes say, this one too
  void Hear(consensus::NodeId from, consensus::NodeId leader, MonotonicTime now);
  // That node has asked for a pre-vote.
  void OnCampaign(consensus::NodeId candidate, MonotonicTime now);
  // The nodes to ignore for a while. None, unless enough voters complain about the leader, or this node does and is a majority with the
  // voters that campaign. Then all that is held against the leader is forgotten. With it come up to f - 1 leaders that were given up
  // lately, or liars could elect each other in turn.
  std::vector<consensus::NodeId> Uphold(consensus::NodeId self, consensus::NodeId leader,
                                        const consensus::Configuration& members, MonotonicTime now);

 private:
  struct Request {
    std::optional<Sender> sender;  // none: linearizable reads
    MonotonicTime first_failure, last_failure;
    bool is_overdue = false;
  };
  struct Heard {
    consensus::NodeId leader;
    MonotonicTime when;
  };
  using Key = std::pair<consensus::NodeId, Digest>;  // the leader and the transaction; zeros for reads

  void Add(const Key& key, std::optional<Sender> sender, Failure failure, MonotonicTime now)
      ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void ForgetOld(MonotonicTime now) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  const std::chrono::milliseconds election_timeout_;
  std::mutex mutex_;
  Heard leader_ ABSL_GUARDED_BY(mutex_);
  std::map<Key, Request> failed_ ABSL_GUARDED_BY(mutex_);
  std::map<std::string, MonotonicTime> next_judgement_ ABSL_GUARDED_BY(mutex_);  // by agency
  std::map<std::string, uint64_t> accepted_bytes_ ABSL_GUARDED_BY(mutex_);       // by issuer; halved each day
  MonotonicTime next_halving_ ABSL_GUARDED_BY(mutex_) = kAtOnce;
  std::map<consensus::NodeId, Heard> heard_ ABSL_GUARDED_BY(mutex_);
  std::map<consensus::NodeId, MonotonicTime> campaigns_ ABSL_GUARDED_BY(mutex_);
  std::vector<Heard> given_up_ ABSL_GUARDED_BY(mutex_);  // the newest first
};

}  // namespace symbolon::node
