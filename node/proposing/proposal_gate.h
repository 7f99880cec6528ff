#pragma once
// Lets proposals into the log together. Thirty clients then share one log write, one commit and one signed head, which cost
// little more than for a single client.

#include <absl/base/thread_annotations.h>
#include <absl/container/flat_hash_set.h>

#include <cstddef>
#include <cstdint>
#include <deque>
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
// at most until the next tick. If 64 KiB wait, they go at once.
//
// A client is busy if its last round was quick, and it has sent again within that round's duration. Busy clients would form
// two groups, which take turns and need twice the rounds. So no tick cuts a quick round with several of them short, and after it
// the gate waits for their return, but no longer than the round took. Thread-safe.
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
  // With fewer busy clients the processors keep up, so nobody waits for the others.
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
  struct Clients {
    absl::flat_hash_set<Client> busy;
    absl::flat_hash_set<Client> others;
  };
  struct Round {
    MonotonicTime opened;
    Clients clients;
    uint64_t last = UINT64_MAX;  // The entry of its last proposal, once the event loop has run them.
  };

  void NoteArrival(Client client) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void EndCoveredRounds();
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
  size_t waiting_bytes_ ABSL_GUARDED_BY(mutex_) = 0;
  Clients waiting_clients_ ABSL_GUARDED_BY(mutex_);
  // The rounds that no head covers, oldest first. A slow one is forgotten when another begins.
  std::deque<Round> rounds_ ABSL_GUARDED_BY(mutex_);
  // The clients of the last quick round that have not sent again. They are busy if they do before `returns_until_`.
  Clients answered_ ABSL_GUARDED_BY(mutex_);
  MonotonicTime returns_until_ ABSL_GUARDED_BY(mutex_);
  uint64_t head_ ABSL_GUARDED_BY(mutex_) = 0;
  bool stopped_ ABSL_GUARDED_BY(mutex_) = false;
  std::unique_ptr<Worker> worker_;
};

}  // namespace symbolon::node
