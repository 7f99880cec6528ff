#pragma once
// Clients' transactions on their way: to the leader, through the log, until this node has applied them and
// can give a receipt.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "api/backend.h"
#include "consensus/effects.h"
#include "ledger/state/verdict.h"
#include "node/proposing/proposer.h"
#include "node/runtime.h"

namespace symbolon::node {

// What became of an entry.
struct AppliedEntry {
  uint64_t index = 0;
  uint64_t term = 0;
  ledger::Verdict verdict = ledger::Verdict::kAccepted;
  uint64_t first_attestation = 0;
  uint32_t attestation_count = 0;
  // Which transaction it holds; nullopt when it holds none. An index and a term alone do not say that.
  std::optional<Digest> signed_digest = {};
};

// Whether a submission has ended with this error because the leader's answer has turned out to be wrong.
bool IsFalseAnswer(const absl::Status& status);

// A submission is a success only if the entry applied at its index holds the transaction that was submitted:
// the leader that named the index may lie. Every submission ends exactly once, with
//   a receipt
//   UNAVAILABLE    unknown whether it is in the log; the same bytes may be sent again
//   RESOURCE_EXHAUSTED  too much is under way; the same bytes may be sent again later
//   another error  for good: what the proposer said, or FAILED_PRECONDITION with the verdict
// Thread-safe; callbacks run outside the lock.
class Submissions {
 public:
  struct Callbacks {
    // The leader as this node knows it.
    std::function<std::optional<consensus::NodeId>()> leader;
    // Hands a transaction to this node's own log, or to another node.
    std::function<void(const api::Transaction&, PlacementDone)> propose_here;
    std::function<void(consensus::NodeId, const api::Transaction&, PlacementDone)> forward;
    // What this node itself says of the transaction when it has applied all that was committed: the leader may lie.
    std::function<void(const std::shared_ptr<const api::Transaction>&,
                       std::function<void(const absl::Status&)>)>
        judge;
    // The entry at an index that is shown already; nullopt when it is not shown yet.
    std::function<absl::StatusOr<std::optional<AppliedEntry>>(uint64_t index)> find_applied;
    std::function<absl::StatusOr<Bytes>(uint64_t index)> receipt;
    // The forwarded transactions should leave now, because the leader's gate may wait for them
    // (node/proposing/proposal_gate.h).
    std::function<void(consensus::NodeId)> flush = [](consensus::NodeId) {};
  };

  Submissions(consensus::NodeId self, Runtime* runtime, std::chrono::milliseconds timeout,
              Callbacks callbacks);

  // `signed_digest` names the transaction: SequencePlace::signed_digest.
  void Submit(const Digest& signed_digest, std::shared_ptr<const api::Transaction> transaction,
              api::Done<api::Submitted> done);
  // A transaction that is known to be in the log at this position.
  void AwaitExisting(const Digest& signed_digest, consensus::LogPosition position,
                     api::Done<api::Submitted> done);

  // What Raft says of a proposal made here.
  void OnProposal(const consensus::ProposalOutcome& outcome);
  // Entries up to `index` are shown now.
  void OnPublished(uint64_t index);
  // Ends what is overdue. Never waits for a disk.
  void EndLate(MonotonicTime now);
  // Whether something waits for a leader. RouteParked sends it to the present one, if there is one.
  bool HasParked();
  void RouteParked();
  bool IsIdle();
  // Ends all, and everything that comes later at once.
  void Stop();

 private:
  enum class Phase : uint8_t { kParked, kPlacing, kInLog, kEnded };

  struct Submission {
    // Null when its entry is known to be accepted, or is being judged.
    std::shared_ptr<const api::Transaction> transaction;
    Digest signed_digest{};
    api::Done<api::Submitted> done;
    MonotonicTime deadline;
    Phase phase = Phase::kParked;
    std::string refusal = "none is known";  // why no leader has taken it yet
    int disputes = 0;                       // refusals by a leader of what this node finds good
    Placement placement;
  };
  using Pointer = std::shared_ptr<Submission>;

  void Add(const Pointer& submission);
  void Route(const Pointer& submission);
  // Counts a forwarded transaction. Returns whether it should leave now, with those before it.
  bool CountReturn();
  void OnPlaced(const Pointer& submission, const absl::StatusOr<Placement>& placement);
  void AwaitApply(const Pointer& submission, const Placement& placement);
  // Ends the submission if the entry at this index, where it should be, is shown.
  void ResolveAt(uint64_t index, const Pointer& submission);
  void Resolve(const Pointer& submission, const AppliedEntry& entry);
  void JudgeRejected(const Pointer& submission, ledger::Verdict verdict);
  void End(const Pointer& submission, absl::StatusOr<api::Submitted> result);
  void Remove(const Pointer& submission) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  const consensus::NodeId self_;
  Runtime* const runtime_;
  const std::chrono::milliseconds timeout_;
  const Callbacks callbacks_;

  std::mutex mutex_;
  std::vector<Pointer> parked_ ABSL_GUARDED_BY(mutex_);                      // no leader to send it to
  std::map<uint64_t, std::vector<Pointer>> in_log_ ABSL_GUARDED_BY(mutex_);  // by index
  std::multimap<MonotonicTime, Pointer> all_ ABSL_GUARDED_BY(mutex_);        // by deadline
  // How many clients the last head has answered that have not sent again.
  size_t returning_ ABSL_GUARDED_BY(mutex_) = 0;
  bool stopped_ ABSL_GUARDED_BY(mutex_) = false;
};

}  // namespace symbolon::node
