#pragma once
// Signed batches of made-up commitments, with look-up tags, made ahead of the measurement.

#include <absl/status/statusor.h>

#include <atomic>
#include <vector>

#include "api/client.h"
#include "base/bytes.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {

struct ReadyBatch {
  Bytes signed_batch;
  Bytes body;
  size_t size() const { return signed_batch.size() + body.size(); }
};

// The issuer's next batch of `count` random attestations.
absl::StatusOr<ReadyBatch> MakeBatch(Issuer& issuer, const Digest& network, uint32_t count,
                                     uint16_t tags_each = 1);
// This one has an attestation for each list of tags.
absl::StatusOr<ReadyBatch> MakeBatch(Issuer& issuer, const Digest& network,
                                     std::vector<std::vector<ledger::LookupTag>> tags);
absl::StatusOr<std::vector<ReadyBatch>> MakeBatches(Issuer& issuer, const Digest& network, uint64_t batches,
                                                    uint32_t count);

// Sends the same bytes until there is a definite answer, as registrars do. Counts in `again` all but the
// first time.
absl::Status Send(api::Client& client, const ReadyBatch& batch, std::atomic<uint64_t>& again);

// The first `clients` issuers of the network, each with the batches of `count` attestations for RunByTurns(…, each).
absl::StatusOr<Contender> MakeWriters(SymbolonNetwork& network, size_t clients, uint64_t each,
                                      uint32_t count);

}  // namespace symbolon::bench
