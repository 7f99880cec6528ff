#include "node/agreement/clock_exchange.h"

#include <cstdlib>

namespace symbolon::node {

void ClockExchange::Tick(const consensus::Configuration& configuration) {
  NetworkClock::Voters voters{.majority = configuration.voters().size() / 2 + 1,
                              .includes_self = configuration.IsVoter(context_->self)};
  for (const consensus::NodeId voter : configuration.voters()) {
    const auto peer = peers_->Find(voter);
    if (peer && peer->Reachable()) voters.askable.insert(voter.value());
  }
  NetworkClock& clock = context_->clock;
  if (const auto question = clock.Tick(voters)) {
    for (const uint64_t voter : voters.askable)
      send_(consensus::NodeId(voter), EncodeClockMessage(*question));
  }
  if (clock.FollowsVoters()) context_->NoteOwnClock(std::abs(clock.WrongClocks()[context_->self.value()]));
}

bool ClockExchange::Take(consensus::NodeId from, ByteView bytes) {
  const std::optional<ClockMessage> message = DecodeClockMessage(bytes);
  if (!message) return false;
  if (const auto answer = context_->clock.Hear(from.value(), *message))
    send_(from, EncodeClockMessage(*answer));
  return true;
}

}  // namespace symbolon::node
