#pragma once
// The five objects of a node, and how they hold together:
//
//   clients → Answering → Proposing → Agreement → Applying → the ledger on disk
//                 ↑                                   ↓
//                 └─────── what readers see ──────────┘        Upkeep looks after the rest
//
// The arrows show the path of a transaction. Answering calls Agreement, Agreement calls Proposing, and all call Applying. Calls
// in the other direction are callbacks, which node.cc connects. In a mirror, Follower (mirroring/) takes the place of Agreement.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

#include "node/agreement/agreement.h"
#include "node/answering/answering.h"
#include "node/applying/applying.h"
#include "node/clients/lists_from_source.h"
#include "node/clients/named_clients.h"
#include "node/context.h"
#include "node/node.h"
#include "node/others.h"
#include "node/peer_watch.h"
#include "node/proposing/proposing.h"
#include "node/upkeep/upkeep.h"
#include "storage/ledger/ledger_store.h"
#include "storage/log/raft_log.h"
#include "storage/store.h"

namespace symbolon::node {

class RunningNode final : public Node {
 public:
  RunningNode(NodeOptions options, NodeFiles files);
  ~RunningNode() override;

  absl::Status Begin();
  // The first half of Stop, which does not wait: takes no more calls. When what is under way has ended and leadership is
  // handed over, each for at most the configured grace, calls `drained` from a turn.
  void Drain(std::function<void()> drained);
  // The second half: ends everything, flushes and closes. Not from within a turn.
  absl::Status Close();

  absl::Status Stop() override;
  int port() const override { return answering_->port(); }
  api::Backend& backend() override { return *answering_; }

  // ---- for whoever steps the node, between its turns
  const consensus::Raft& raft() const { return agreement_->loop().raft(); }
  const storage::RaftLog& raft_log() const { return *raft_log_; }
  const storage::LedgerStore& ledger() const { return *ledger_; }
  const Applying& applying() const { return *applying_; }
  const EventLoop& loop() const { return agreement_->loop(); }

 private:
  enum class DrainStep : uint8_t { kBegin, kSubmissions, kLeadership, kDone };

  // Returns the state that is stored there.
  absl::StatusOr<ledger::State> OpenStore();
  absl::Status OpenOthers();
  absl::Status Start();
  void OnTick(consensus::Raft* raft);
  void FollowAuthorities();
  void OnPublished(const ReadViewPtr& view);
  void OnFailure(const absl::Status& status);
  void AdvanceDrain();
  void EndDrain();
  void StopObjects(int grace_ms);

  Context context_;
  std::unique_ptr<storage::Store> store_;
  std::unique_ptr<storage::RaftLog> raft_log_;
  std::unique_ptr<storage::LedgerStore> ledger_;
  std::unique_ptr<Applying> applying_;
  std::unique_ptr<Proposing> proposing_;
  std::unique_ptr<Others> others_;  // Agreement, or, in a mirror, Follower
  Agreement* agreement_ = nullptr;  // null in a mirror
  std::unique_ptr<NamedClients> clients_;
  std::vector<std::unique_ptr<ListsFromSource>> list_sources_;  // of a mirror
  std::unique_ptr<Answering> answering_;
  std::unique_ptr<Upkeep> upkeep_;

  std::atomic<bool> handing_over_{false};
  // Belong to the turns of consensus.
  PeerWatch peer_watch_{
      &context_,
      {.find_peer = [this](uint64_t node) { return others_->FindPeer(consensus::NodeId(node)); },
       .is_called_by = [this](uint64_t node) { return answering_->IsCalledBy(node); }}};
  DrainStep drain_step_ = DrainStep::kBegin;
  MonotonicTime drain_deadline_;

  std::thread closing_;
  std::mutex mutex_;
  std::function<void()> drained_ ABSL_GUARDED_BY(mutex_);
  bool stopped_ ABSL_GUARDED_BY(mutex_) = false;
};

}  // namespace symbolon::node
