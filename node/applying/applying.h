#pragma once
// The state machine of a node. It applies what is committed, makes heads final with the other nodes, and publishes what
// readers see.

#include <absl/status/statusor.h>

#include <atomic>
#include <functional>
#include <memory>
#include <vector>

#include "consensus/entry.h"
#include "node/applying/apply_loop.h"
#include "node/applying/decoded_cache.h"
#include "node/applying/entry_buffer.h"
#include "node/applying/head_signer.h"
#include "node/applying/shared_memo.h"
#include "node/applying/shared_state.h"
#include "node/context.h"
#include "storage/ledger/ledger_store.h"
#include "storage/log/raft_log.h"

namespace symbolon::node {

// Thread-safe but for Start and Stop.
class Applying {
 public:
  // From the turns of the worker that applies; must not block.
  struct Events {
    // Everything up to `index` is applied, though perhaps not published yet.
    std::function<void(consensus::Index index)> applied;
    std::function<void(const ReadViewPtr& view)> published;
    std::function<void(uint64_t node, const HeadMessage& message)> send;
    // The leader withholds heads.
    std::function<void()> no_heads;
  };

  // Goes on from `state`, which the ledger has stored, and applies what is known to be committed. All must outlive it.
  static absl::StatusOr<std::unique_ptr<Applying>> Open(Context* context, storage::RaftLog* log,
                                                        storage::LedgerStore* ledger, ledger::State state,
                                                        bool may_sign);
  void Start(Events events);
  // Finishes the turn under way.
  void Stop() { loop_.Stop(); }

  // ---- what Raft says
  // The log was cut at entries.front().index and then grew by these.
  void OnAppend(const std::vector<consensus::Entry>& entries);
  // Entries up to `index` are committed and durable here.
  void OnApplicable(consensus::Index index);
  void OnLeadership(ApplyLoop::Leadership leadership) { loop_.SetLeadership(leadership); }
  // See ApplyLoop.
  void SetMaySign(bool may_sign) { loop_.SetMaySign(may_sign); }
  void Deliver(uint64_t from, HeadMessage message) { loop_.Deliver(from, std::move(message)); }

  WorkDone work() const { return loop_.work(); }
  // See ApplyLoop: the node should not lead.
  bool is_behind() const { return loop_.is_behind(); }
  // The newest head looks old only because of this node's clock. Followers take no such head from it, so it should not lead.
  bool backdates() const { return backdates_; }
  // More is committed than can be applied soon. Nothing new should be taken meanwhile.
  bool has_backlog() const;
  uint64_t applied() const { return applied_; }

  // This node vouches for nothing any more.
  void StopSigning(const std::string& why) { loop_.StopSigning(why); }

  // ---- what readers see
  const SharedState& state() const { return state_; }
  ReadViewPtr view() const { return state_.view(); }
  MembershipViewPtr membership() const { return view()->membership; }
  storage::LedgerStore* ledger() const { return ledger_; }
  // What was checked ahead, for the worker that applies.
  SharedMemo& memo() { return memo_; }
  DecodedCache& decoded() { return decoded_; }
  const DecodedCache& decoded() const { return decoded_; }
  const EntryBuffer& buffer() const { return buffer_; }

 private:
  Applying(Context* context, storage::RaftLog* log, storage::LedgerStore* ledger, ledger::State state,
           ReadView view);
  ApplyLoop::Callbacks MakeCallbacks();
  absl::Status CheckLastSigned();
  void OnSigningStopped(const absl::Status& why);
  void OnOtherHead(const ledger::SignedHead& head);
  void CompareClock(const ReadView& view);

  Context* const context_;
  storage::LedgerStore* const ledger_;
  Events events_;
  SharedState state_;
  SharedMemo memo_{16384};
  DecodedCache decoded_;
  EntryBuffer buffer_;
  HeadSigner signer_;
  std::atomic<bool> backdates_{false};
  std::atomic<uint64_t> applicable_{0};
  std::atomic<uint64_t> applied_{0};
  ApplyLoop loop_;  // last: its turns use all of the above
};

}  // namespace symbolon::node
