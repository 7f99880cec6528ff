#pragma once
// Lets proposals into the log together. Thirty clients then share one log write, one commit and one signed head, which cost
// little more than for a single client.

#include <absl/base/thread_annotations.h>
#include <absl/container/flat_hash_set.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "consensus/raft.h"
#include "node/runtime.h"

namespace symbolon::node {

// A round begins when the gate opens, and ends when a final head covers its proposals. New proposals wait for that end, but
// at most until the next tick of a slow round. If 64 KiB wait, they go at once.
//
// A busy client sends its next transaction as soon as it has a receipt. So after a quick round of a busy network, the gate
// also waits for that round's clients to return. Otherwise they would form two groups, which take turns and need twice the
// rounds. It waits no longer than the round took. Thread-safe.
class ProposalGate {
 public:
  // Runs in the event loop's turn; with nullptr when the loop has stopped.
  using Task = std::function<void(consensus::Raft* raft)>;
  // Hands a task to the event loop. False when the loop does not take it.
  using Post = std::function<bool(Task task)>;
  // An issuer and its key, whose transactions follow each other.
  using Client = std::pair<std::string, uint32_t>;

  // A round that takes longer is slow: it waits for distant nodes or for a disk, and not for a processor.
  static constexpr std::chrono::milliseconds kQuickRound{80};
  // With fewer clients the processors keep up, so nobody waits for the others.
  static constexpr size_t kFewestBusyClients = 4;

  ProposalGate(Runtime* runtime, Post post);

  void Start() { worker_->Start(); }
  // Lets all that waits through.
  void Stop();

  void Add(Client client, size_t bytes, Task proposal);
  // A final head covers the entries up to `size`.
  void OnHead(uint64_t size);
  void OnTick();

 private:
  enum class State : uint8_t { kOpen, kInRound, kGathering };

  void EndRoundIfCovered();
  MonotonicTime EndGatheringIfDue();
  // Begins a round with all that waits. The caller passes the result to Propose, without the lock.
  std::vector<Task> Open() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void Propose(std::vector<Task> proposals);
  void Run(const std::vector<Task>& proposals, consensus::Raft* raft);

  Runtime* const runtime_;
  const Post post_;
  std::mutex mutex_;
  State state_ ABSL_GUARDED_BY(mutex_) = State::kOpen;
  std::vector<Task> waiting_ ABSL_GUARDED_BY(mutex_);
  absl::flat_hash_set<Client> waiting_clients_ ABSL_GUARDED_BY(mutex_);
  size_t waiting_bytes_ ABSL_GUARDED_BY(mutex_) = 0;
  // The clients of the last round that have not sent another proposal.
  absl::flat_hash_set<Client> expected_ ABSL_GUARDED_BY(mutex_);
  uint64_t last_ ABSL_GUARDED_BY(mutex_) = UINT64_MAX;  // the entry of that round's last proposal
  uint64_t head_ ABSL_GUARDED_BY(mutex_) = 0;
  MonotonicTime opened_ ABSL_GUARDED_BY(mutex_);
  MonotonicTime gathers_until_ ABSL_GUARDED_BY(mutex_);
  // Whether the last round was quick, and no tick has cut a round short since.
  bool is_quick_ ABSL_GUARDED_BY(mutex_) = false;
  std::unique_ptr<Worker> worker_;
};

}  // namespace symbolon::node
