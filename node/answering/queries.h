#pragma once
// What a node answers from its applied ledger. It needs no leader for that, and shows nothing that its newest final head
// does not cover.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "api/backend.h"
#include "base/ed25519.h"
#include "ledger/proofs/receipt.h"
#include "node/applying/shared_state.h"
#include "storage/ledger/ledger_store.h"

namespace symbolon::node {

// Thread-safe. Both must outlive it.
class Queries {
 public:
  // How the node signs checkpoints for the outside world.
  struct CheckpointKeys {
    std::string origin;
    std::string cosigning_name;
    const SigningKey* log_key;
    const SigningKey* cosigning_key;
    uint64_t node;
    // Of a mirror: the checkpoint of this size, as somebody else has signed it. Empty when there is none.
    std::function<Bytes(uint64_t size)> passed_on = {};
  };

  Queries(const SharedState* state, const storage::LedgerStore* store, CheckpointKeys keys)
      : state_(state), store_(store), keys_(std::move(keys)) {}

  // UNAVAILABLE while the node catches up: no final head is over what it has applied.
  absl::StatusOr<api::Verified> Verify(uint64_t attestation_number) const;
  // Empty when the number is unknown or void. FAILED_PRECONDITION unless this node votes.
  absl::StatusOr<Bytes> SignStatement(uint64_t attestation_number) const;
  std::vector<api::AttestationStatus> Statuses(const std::vector<uint64_t>& numbers, api::AsOf* as_of) const;

  // UNAVAILABLE while the node catches up. OUT_OF_RANGE: too many for one answer; ask for fewer tags.
  absl::StatusOr<std::vector<api::TagMatch>> FindTags(const std::string& issuer,
                                                      const std::vector<ledger::LookupTag>& tags,
                                                      api::AsOf* as_of) const;

  // UNAVAILABLE before the first final head.
  absl::StatusOr<api::NewestHead> Head() const;
  // Returns when a majority has signed the newest final head, or 0 before the first one.
  uint64_t HeadTimeMs() const;
  absl::StatusOr<std::vector<Digest>> InclusionProof(uint64_t entry_index, uint64_t tree_size) const;
  absl::StatusOr<std::vector<Digest>> ConsistencyProof(uint64_t first_size, uint64_t second_size) const;
  absl::StatusOr<api::LedgerEntry> ReadEntry(uint64_t entry_index) const;

  // Of an entry that the newest final head covers.
  absl::StatusOr<Bytes> Receipt(uint64_t entry_index) const;

 private:
  absl::StatusOr<ledger::Receipt> ReceiptUnder(uint64_t entry_index, const ReadViewPtr& view) const;
  absl::StatusOr<Bytes> ProveTag(const storage::TagMatch& match, const ReadViewPtr& view) const;
  absl::Status CheckShown(uint64_t size, const char* what) const;

  const SharedState* const state_;
  const storage::LedgerStore* const store_;
  const CheckpointKeys keys_;
};

}  // namespace symbolon::node
