#include "node/upkeep/first_decision.h"

#include <string>

#include "storage/place.h"

namespace symbolon::node {

FirstDecision::FirstDecision(Context* context, Applying* applying, Proposing* proposing)
    : context_(context), applying_(applying), proposing_(proposing) {
  constexpr size_t kLargestDecision = 1 << 20;
  const std::string file = context->PathInData(storage::kFirstDecisionFile);
  if (!context->options.disk->Exists(file)) return;
  if (const absl::StatusOr<Bytes> read = context->data.Read(file, kLargestDecision); read.ok())
    decision_ = *read;
}

void FirstDecision::Turn(MonotonicTime now) {
  if (!decision_ || !attempts_.Allow(now)) return;
  if (applying_->membership()->membership.version == 0) {
    proposing_->Propose({api::Transaction::Kind::kGovernance, *decision_, {}},
                        [](const auto& /*placement*/) {});
  } else if (context_->data.Remove(context_->PathInData(storage::kFirstDecisionFile)).ok()) {
    decision_.reset();
  }
}

}  // namespace symbolon::node
