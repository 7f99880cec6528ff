#pragma once
// Submits the decision that `symbolon network init` has left in the data directory. So a new network tolerates a Byzantine
// node however its nodes are started.

#include <optional>

#include "base/bytes.h"
#include "node/applying/applying.h"
#include "node/context.h"
#include "node/proposing/proposing.h"
#include "node/rate_limit.h"

namespace symbolon::node {

// Not thread-safe.
class FirstDecision {
 public:
  // All must outlive it.
  FirstDecision(Context* context, Applying* applying, Proposing* proposing);

  // Proposes the decision once a second, which succeeds on the leader once it has heard from all voters. Deletes the file
  // when the ledger has any decision.
  void Turn(MonotonicTime now);

 private:
  Context* const context_;
  Applying* const applying_;
  Proposing* const proposing_;
  std::optional<Bytes> decision_;
  RateLimit attempts_;
};

}  // namespace symbolon::node
