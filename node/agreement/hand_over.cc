// How a leader hands its office to another voter, when it is unfit or about to stop.
#include <utility>

#include "node/agreement/agreement.h"

namespace symbolon::node {
namespace {

// A voter to hand leadership to: the one that is furthest; 0 when none is active.
consensus::NodeId BestSuccessor(const consensus::Raft& raft) {
  consensus::NodeId best;
  consensus::Index match;
  for (const auto& peer : raft.Peers()) {
    if (!peer.active || peer.full || !raft.configuration().IsVoter(peer.node)) continue;
    if (best.value() == 0 || peer.match > match) {
      best = peer.node;
      match = peer.match;
    }
  }
  return best;
}

}  // namespace

// What a leader cannot take, nobody can publish. The others may be no better, so it does not pass leadership around all the
// time.
void Agreement::StepAsideIfUnfit(consensus::Raft& raft) {
  constexpr auto kBetweenAttempts = std::chrono::minutes(1);
  const MonotonicTime now = context_->runtime->Now();
  // Nor can it bring heads while it has to catch up, or while its clock backdates them.
  const bool unfit = (applying_->is_behind() || applying_->backdates()) && now >= next_stepping_aside_;
  if (!context_->disk_low && !unfit) return;
  const consensus::NodeId successor = BestSuccessor(raft);
  if (successor.value() == 0 || !raft.TransferLeadership(successor).ok()) return;  // one may be under way
  if (unfit) next_stepping_aside_ = now + kBetweenAttempts;
}

void Agreement::HandOver(std::function<void()> done) {
  {
    const std::lock_guard lock(mutex_);
    handed_over_ = std::move(done);
  }
  const bool posted = loop_->Post([this](consensus::Raft* raft) {
    const consensus::NodeId successor = raft == nullptr ? consensus::NodeId() : BestSuccessor(*raft);
    if (successor.value() == 0 || !raft->TransferLeadership(successor).ok()) EndHandOver();
  });
  if (!posted) EndHandOver();
}

void Agreement::OnTransfer(const consensus::TransferOutcome& outcome) {
  context_->log->Info("leadership_transfer", {{"target", outcome.target.value()}, {"done", outcome.done}});
  EndHandOver();
}

void Agreement::EndHandOver() {
  std::function<void()> done;
  {
    const std::lock_guard lock(mutex_);
    done.swap(handed_over_);
  }
  if (done) done();
}

}  // namespace symbolon::node
