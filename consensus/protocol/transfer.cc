// Leadership transfer: thesis 3.10.

#include <fmt/format.h>

#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {

absl::Status Protocol::TransferLeadership(NodeId target) {
  if (!failure_.ok()) return failure_;
  if (role() != Role::kLeader) return NotLeaderError(leader());
  if (transfer_) return TransferringError(transfer_->target);
  if (target == id() || !configuration().IsVoter(target)) {
    return absl::InvalidArgumentError(
        fmt::format("leadership cannot be handed to node {}: name a voter other than node {}, which leads",
                    target, id()));
  }
  transfer_ = Transfer{target, term()};
  AsLeader()->has_news = true;
  TellTransferTarget();
  return absl::OkStatus();
}

// Steps 2 and 3: the target is told once it has the whole log, because only then can it win.
void Protocol::TellTransferTarget() {
  if (!IsTransferring() || transfer_->told) return;
  const Progress& progress = AsLeader()->progress.at(transfer_->target);
  if (progress.match() != log_.last().index) return;
  if (uses_locks() && commit_ != log_.last().index) return;  // until then its lock may be too low
  transfer_->told = true;
  Send(transfer_->target, TimeoutNow{});
}

// After an election timeout this leader gives the transfer up and takes proposals again. A leader that has
// been deposed meanwhile waits one more timeout to see whether the target won.
void Protocol::TickTransfer() {
  if (!transfer_) return;
  const uint64_t patience = (IsTransferring() ? 1 : 2) * options_.election_ticks;
  if (++transfer_->ticks >= patience) EndTransfer(false);
}

void Protocol::EndTransfer(bool done) {
  gathered_.transfers.push_back({transfer_->target, done});
  transfer_.reset();
}

void Protocol::NoteLeaderForTransfer(NodeId leader) {
  if (transfer_ && term() > transfer_->term) EndTransfer(leader == transfer_->target);
}

// Thesis 3.10. There is no pre-vote: the others would refuse it, because they still hear the leader that
// asked for this campaign.
void Protocol::OnTimeoutNow(NodeId from) {
  if (role() != Role::kFollower || leader() != from || !MayCampaign()) return;
  StartElection(true);
}

}  // namespace symbolon::consensus
