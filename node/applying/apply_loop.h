#pragma once
// The one worker that applies committed entries, and makes heads final with the other nodes.
//
// It applies entries in a state of its own. When a final head covers them, what they changed goes to the disk, and
// then to the readers in one step. So whatever a node shows it can prove. A node that is far behind stores entries
// without a head. Meanwhile its readers keep the last state that was proved.
//
//   leader     applies what is committed, names sizes, collects signatures (apply_heads.cc)
//   follower   applies up to the size that the leader has named, and signs the head there

#include <absl/base/thread_annotations.h>
#include <absl/status/status.h>

#include <atomic>
#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "consensus/entry.h"
#include "ledger/state/signature_memo.h"
#include "ledger/state/state.h"
#include "node/agreement/standstill.h"
#include "node/applying/decoded_cache.h"
#include "node/applying/entry_buffer.h"
#include "node/applying/head_message.h"
#include "node/applying/head_rounds.h"
#include "node/applying/head_signer.h"
#include "node/applying/shared_state.h"
#include "node/applying/waypoints.h"
#include "node/clock/network_clock.h"
#include "node/runtime.h"
#include "storage/ledger/ledger_store.h"
#include "storage/log/raft_log.h"

namespace symbolon::node {

// Thread-safe but for Start and Stop.
class ApplyLoop {
 public:
  struct Options {
    uint64_t self = 0;  // this node's number; 0: a mirror
    std::chrono::milliseconds election_timeout{1000};
    // A range is one write to the ledger.
    size_t max_range_bytes = size_t{512} << 10;
    size_t max_range_entries = 256;
    // A leader applies so many ranges beyond the newest final head, and then waits for the next one. Without this
    // limit each head could cover more than the one before, and take longer.
    size_t max_ranges_ahead = 8;
    // A follower that has applied so many since the last final head stores them without one.
    size_t max_pending_ranges = 64;
    // Readers keep the last proved state while the node is behind by at most so many entries. Much that is kept for each
    // entry goes only when readers see it.
    uint64_t max_reader_lag = 20000;
    // A follower that is behind keeps so many final heads for its way. Each takes about a kilobyte.
    size_t max_waypoints = 4096;
  };

  // Who leads, as Raft knows it.
  struct Leadership {
    bool leading = false;
    uint64_t leader = 0;  // 0: unknown
    uint64_t term = 0;
    uint64_t first_own_entry = 0;  // of this node's present term, when it leads
  };

  // From the loop's turns; must not block.
  struct Callbacks {
    // Everything up to `index` is applied, though perhaps not shown yet.
    std::function<void(consensus::Index index)> applied;
    // A transaction was accepted, and its entry of so many bytes is stored. A decision has an empty issuer.
    std::function<void(const std::string& issuer, uint32_t key_id, size_t bytes)> accepted;
    // The view is new, or that of the start.
    std::function<void(const ReadViewPtr& view)> published;
    std::function<void(uint64_t node, const HeadMessage& message)> send;
    // This voter keeps up, but for a minute its leader has brought no new final head.
    std::function<void()> no_heads;
    // A majority has signed another state of this size than this node has: once.
    std::function<void(const ledger::SignedHead& other)> other_history;
    // The node signs no head any more. It goes on replicating.
    std::function<void(const absl::Status& why)> signing_stopped;
    // Nothing can be applied any more: once, and the process should end.
    std::function<void(const absl::Status& status)> failed;
  };

  // What it works on; all outlive it.
  struct Parts {
    Runtime* runtime;
    SharedState* state;
    storage::LedgerStore* store;
    storage::RaftLog* log;
    EntryBuffer* buffer;
    DecodedCache* decoded;
    ledger::SignatureMemo* memo;
    HeadSigner* signer;
    const NetworkClock* clock;
  };

  ApplyLoop(Options options, Parts parts, Callbacks callbacks);
  ~ApplyLoop();  // Stop()

  // The last entry that can be applied before a leader is heard. Where there is a final head it is the last one that this
  // covers, because the node can prove no later state alone.
  absl::StatusOr<uint64_t> LastKnownCommitted() const;
  // Before Start, once. Applies the entries up to that one, without the memory that a start needs for each entry that is not
  // applied (LV-19). Then shows the stored head, if it is that of the state.
  absl::Status ApplyBeforeStart(uint64_t last);
  void Start();
  // Finishes the turn under way.
  void Stop();

  // Entries up to `index` are durable here, and committed.
  void SetApplicable(consensus::Index index);
  void SetLeadership(Leadership leadership);
  // The end of the log, acknowledged or not. Before anybody can be told of the entries.
  void SetLogEnd(uint64_t index) { log_end_ = index; }
  // The log has several new entries, whose signatures a follower can check while it waits for their commit.
  void CheckSignaturesSoon();
  // Whether this node's promises are whole, so that it may sign.
  void SetMaySign(bool may_sign) { may_sign_ = may_sign; }
  void Deliver(uint64_t from, HeadMessage message);
  // Soon, and for ever: no head is signed any more.
  void StopSigning(std::string why);

  // A follower that waits for the next named size has nothing to do.
  WorkDone work() const { return {parts_.runtime->Now() >= due_.load(), steps_}; }
  // Whether this node knows of a final head beyond what it has applied, and has committed entries to get there. It should
  // not lead meanwhile.
  bool is_behind() const { return is_behind_; }

 private:
  using Decoded = DecodedCache::Decoded;

  // A few entries that are applied and not shown yet.
  struct Range {
    std::vector<Decoded> entries;
    std::vector<size_t> bytes;  // of each entry
    std::vector<ledger::Outcome> outcomes;
    ledger::StateChanges changes;
    // The state after the last entry, where a head may become final.
    std::optional<ledger::Head> head;
    std::shared_ptr<const HeadVoters> voters;
  };

  struct FromNode {
    std::optional<HeadVote> vote;
    std::optional<HeadNews> news;
  };
  struct Inbox {
    std::optional<Leadership> leadership;
    std::map<uint64_t, FromNode> messages;
    std::string stop_signing;
    uint64_t applicable = 0;
  };

  void Wake();
  MonotonicTime Turn();
  absl::Status Work(Inbox inbox);

  // apply_loop.cc
  uint64_t applied() const { return state_.applied_index(); }
  absl::Status ApplyRange(uint64_t last);
  // Checks a few signatures of entries that cannot be applied yet. Returns whether it has found any such entries.
  bool CheckSignaturesAhead();
  void CompareWithSigned();
  absl::StatusOr<std::vector<consensus::Entry>> ReadRange(uint64_t first, uint64_t last) const;
  std::vector<Decoded> Decode(const std::vector<consensus::Entry>& entries) const;
  // Stores the oldest pending ranges, and shows them in one step. `head`: the final one over them, or null.
  absl::Status Store(size_t ranges, const std::shared_ptr<const FinalHead>& head);
  absl::Status Write(const Range& range, const ledger::SignedHead* head);
  absl::Status Show(size_t ranges, const std::shared_ptr<const FinalHead>& head);
  absl::Status StoreWhatIsFinal();
  absl::Status StoreWithoutHead(MonotonicTime now);
  absl::Status StopSigningNow(const std::string& why);

  // apply_heads.cc
  uint64_t FindTarget(MonotonicTime now) const;
  void TakeLeadership(const Leadership& leadership, MonotonicTime now);
  void ReceiveVote(uint64_t from, const HeadVote& vote, MonotonicTime now);
  void ReceiveNews(uint64_t from, const HeadNews& news, MonotonicTime now);
  void TakeFinalHead(const ledger::SignedHead& head, MonotonicTime now);
  void KeepHeadAhead(const ledger::SignedHead& head);
  // Takes the head that this node was going for, if it has come there, and chooses the next one.
  void PassWaypoint(MonotonicTime now);
  // The head of what is applied now, and the same kept with the last range.
  ledger::Head HeadNow();
  absl::StatusOr<std::optional<ledger::HeadSignature>> SignHead(const ledger::Head& head,
                                                                const HeadVoters& voters);
  absl::Status AnswerLeader();
  absl::Status LeadHeads(MonotonicTime now);
  // Whether the round in progress has given a newer final head.
  bool CollectFinalHead(MonotonicTime now);
  void Tell(uint64_t named_size, MonotonicTime now);
  void WatchProgress(MonotonicTime now);
  MonotonicTime PatientUntil(MonotonicTime now) const;  // with the present leader
  bool KnowsHeadAhead() const { return ahead_ && ahead_->head.size > applied(); }
  // Whether no size can be final for this node before it has applied more.
  bool MustCatchUp() const {
    return KnowsHeadAhead() || !waypoints_.empty() ||
           (leadership_.leading && applied() < leadership_.first_own_entry);
  }
  // For the leader to name a size.
  MonotonicTime WaitsUntil() const { return waits_since_ + 2 * options_.election_timeout; }
  MonotonicTime NextTurn(MonotonicTime now) const;

  const Options options_;
  const Parts parts_;
  const Callbacks callbacks_;

  // Belong to the turns.
  ledger::State state_;  // ahead of the one that readers see
  std::deque<Range> pending_;
  uint64_t applicable_ = 0;
  uint64_t checked_ahead_ = 0;                // the last entry that CheckSignaturesAhead has seen
  bool view_is_new_ = true;                   // and nobody has been told
  bool readers_lag_ = false;                  // the store has entries that readers do not see
  std::shared_ptr<const HeadVoters> voters_;  // after the last applied entry
  const uint64_t compare_at_;                 // with what this node has signed, when it comes to this size
  bool failed_ = false;

  // Heads.
  Leadership leadership_;
  HeadRounds rounds_;          // of a leader
  MonotonicTime next_tell_;    // likewise: messages may be lost
  uint64_t named_ = 0;         // by the leader that this node follows
  uint64_t leader_is_at_ = 0;  // as it says
  bool must_answer_ = false;   // the size that was named last
  MonotonicTime waits_since_;  // for a name: since the last one, or since there is more to apply
  std::optional<ledger::SignedHead> final_;  // the newest over a state that this node has or had
  std::optional<ledger::SignedHead> ahead_;  // over a size that this node had not applied when it came
  ledger::SignedHead checked_;               // the signatures that this node has made or verified last
  // Final heads beyond ahead_. There are none without it.
  Waypoints waypoints_{options_.max_waypoints};
  bool other_history_ = false;
  MonotonicTime last_final_;  // when final_ became newer
  // How long each leader has led before without a new final head; 0: nobody has.
  std::map<uint64_t, MonotonicTime::duration> time_used_;
  MonotonicTime follows_since_;  // the present leader, or since it brought the last one
  std::optional<MonotonicTime> behind_since_;

  std::atomic<uint64_t> log_end_{0};
  std::atomic<bool> may_sign_{true};
  std::atomic<bool> leads_{false};
  std::atomic<bool> is_behind_{false};
  std::atomic<MonotonicTime> due_{kNever};  // the turn that has not ended yet
  std::atomic<uint64_t> steps_{0};

  std::mutex mutex_;
  Inbox inbox_ ABSL_GUARDED_BY(mutex_);
  std::unique_ptr<Worker> worker_;
};

}  // namespace symbolon::node
