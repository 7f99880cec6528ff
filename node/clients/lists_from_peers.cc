#include "node/clients/lists_from_peers.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "api/refusal.h"

namespace symbolon::node {
namespace {

// A small network asks each peer so often. A large one asks so many peers a second, which are enough, because they pass lists on.
constexpr std::chrono::milliseconds kBetweenListRounds{2000};
constexpr int kListRoundsPerSecond = 8;

}  // namespace

void ListsFromPeers::Turn(MonotonicTime now) {
  const MembershipViewPtr members = applying_->membership();
  const ledger::Configuration& in_force = members->membership.in_force;
  size_t voters = 0, compared = 0;
  for (const ledger::Member& member : in_force.members) {
    bool is_compared = true;
    if (member.number != context_->self.value()) {
      Link& link = links_.try_emplace(member.number, clients_).first->second;
      Advance(member.number, link, now);
      is_compared = link.compared;
    }
    if (member.kind != ledger::NodeKind::kVoter) continue;
    ++voters;
    if (is_compared) ++compared;
  }
  // Among them is one that has each list that a majority took.
  if (2 * compared > voters) clients_->SetCaughtUp();
}

void ListsFromPeers::Advance(uint64_t node, Link& link, MonotonicTime now) {
  if (link.asked) {
    std::optional<absl::StatusOr<Bytes>> answer;
    {
      const std::lock_guard lock(link.asked->mutex);
      answer.swap(link.asked->answer);
    }
    if (!answer) return;
    link.asked.reset();
    if (const std::optional<absl::Status> end = link.copier.Take(*std::move(answer))) {
      link.compared = link.compared || end->ok();
      const std::chrono::milliseconds spread(1000 * links_.size() / kListRoundsPerSecond);
      link.next = now + std::max(kBetweenListRounds, spread);
    }
  }
  if (now < link.next) return;
  const std::shared_ptr<api::Peer> peer = others_->FindPeer(consensus::NodeId(node));
  if (!peer || !peer->Reachable()) return;
  link.asked = std::make_shared<Mailbox>();
  peer->ReadClientList(link.copier.Next(), [mailbox = link.asked](absl::StatusOr<Bytes> answer) {
    const std::lock_guard lock(mailbox->mutex);
    mailbox->answer = std::move(answer);
  });
}

}  // namespace symbolon::node
