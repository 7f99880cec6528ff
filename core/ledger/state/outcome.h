#pragma once
// What applying one entry did: the verdict, and all that storage must know of it.

#include <cstdint>
#include <optional>
#include <vector>

#include "base/bytes.h"
#include "ledger/entries/decoded_entry.h"
#include "ledger/state/attestation_source.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

struct Outcome {
  uint64_t index = 0;
  Verdict verdict = Verdict::kAccepted;
  Digest leaf_hash{};
  std::optional<BatchRef> attested;       // the numbers that a batch consumed, accepted or rejected
  std::optional<SequencePlace> sequence;  // taken by an accepted transaction or decision
  bool membership_changed = false;        // by an accepted decision or configuration
  bool operator==(const Outcome&) const = default;
};

}  // namespace symbolon::ledger
