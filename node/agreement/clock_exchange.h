#pragma once
// Carries the questions and answers of the node's NetworkClock over its links.

#include <functional>
#include <utility>

#include "consensus/configuration.h"
#include "node/agreement/peers.h"
#include "node/context.h"

namespace symbolon::node {

// Thread-safe.
class ClockExchange {
 public:
  using Send = std::function<void(consensus::NodeId node, Bytes bytes)>;

  // Both must outlive it.
  ClockExchange(Context* context, const Peers* peers, Send send)
      : context_(context), peers_(peers), send_(std::move(send)) {}

  // Asks the voters for their clocks, if that is due.
  void Tick(const consensus::Configuration& configuration);
  // Takes the bytes of a consensus::ApplicationMessage. Returns false if they are not about clocks.
  bool Take(consensus::NodeId from, ByteView bytes);

 private:
  Context* const context_;
  const Peers* const peers_;
  const Send send_;
};

}  // namespace symbolon::node
