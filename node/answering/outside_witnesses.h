#pragma once
// Asks witnesses outside the network to cosign this node's checkpoint (C2SP tlog-witness). Whoever trusts them needs no member of
// the network to know that everybody sees the same ledger.

#include <absl/base/thread_annotations.h>

#include <memory>
#include <mutex>
#include <vector>

#include "api/backend.h"
#include "node/answering/asked_witness.h"
#include "node/answering/queries.h"
#include "node/context.h"

namespace symbolon::node {

// Thread-safe but for Start and Stop.
class OutsideWitnesses {
 public:
  // Both must outlive it.
  OutsideWitnesses(const Context* context, const Queries* queries);

  // Does nothing when none is configured.
  void Start();
  void Stop();

  // The newest checkpoint that at least one of them has cosigned, with these cosignatures. Empty: none yet.
  Bytes Cosigned() const;
  // For each witness, the newest checkpoint that it has cosigned.
  std::vector<Bytes> CosignedByEach() const;
  // Adds a contradiction to the state's urgent warnings, and another lasting failure to its advice.
  void AddWarnings(api::NodeState& state) const;

 private:
  // What the witnesses had answered at the end of the last turn.
  struct Answered {
    Bytes cosigned;
    std::vector<Bytes> cosigned_by_each;
    std::vector<api::Warning> warnings;
  };

  MonotonicTime Turn();
  void Publish(Bytes cosigned);

  const Context* const context_;
  const Queries* const queries_;
  // These two belong to the turns.
  std::vector<AskedWitness> witnesses_;
  std::vector<absl::StatusCode> last_outcomes_;
  mutable std::mutex mutex_;
  Answered answered_ ABSL_GUARDED_BY(mutex_);
  std::unique_ptr<Worker> worker_;  // last: its turns use all of the above
};

}  // namespace symbolon::node
