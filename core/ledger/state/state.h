#pragma once
// The state of a ledger: a deterministic function of its entries, and the rules by which every node judges every
// entry. A node's apply loop, rebuilding from the ledger, and audits all use this code.
//
// An entry with another verdict than accepted changes nothing but the ledger tree and the running attestation
// count. The numbers that it consumed are void.
//
// Not thread-safe; const functions may run at the same time as each other, and not while a non-const one runs.

#include <absl/container/flat_hash_map.h>
#include <absl/container/flat_hash_set.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "base/bytes.h"
#include "ledger/entries/decoded_entry.h"
#include "ledger/members/genesis.h"
#include "ledger/members/membership.h"
#include "ledger/merkle/compact_range.h"
#include "ledger/proofs/head.h"
#include "ledger/state/attestation_source.h"
#include "ledger/state/outcome.h"
#include "ledger/state/place.h"
#include "ledger/state/signature_memo.h"
#include "ledger/state/state_snapshot.h"
#include "ledger/state/status_register.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

// Where and when a transaction would be proposed.
struct ProposalContext {
  uint64_t index = 0;    // the entry index that it would probably get
  uint64_t time_ms = 0;  // the time that its header would carry
  // The next sequence of its key, when transactions of that key are proposed and not applied yet. Without it the
  // state's own counts.
  std::optional<uint64_t> expected_sequence;
};

class State {
 public:
  // InvalidArgument when the genesis breaks a rule.
  static absl::StatusOr<State> AtGenesis(const Genesis& genesis);
  // From stored pieces. DataLoss, naming the piece, when they do not fit together or belong to another network.
  static absl::StatusOr<State> Restore(const Genesis& genesis, const StateSnapshot& snapshot);

  State(State&&) = default;
  State& operator=(State&&) = default;
  State Copy() const { return *this; }

  // Judges and applies the next entry, the one at applied_index() + 1. An error is never a verdict and leaves the
  // state as it was:
  //   DataLoss        the body is not the one that the header commits to; it must be fetched anew
  //   other codes     from the source, or the source knows less than the state (Internal)
  absl::StatusOr<Outcome> Apply(const DecodedEntry& entry, const AttestationSource& source,
                                SignatureMemo* memo = nullptr);

  // For the readers' copy: applies the next entry with the verdict that the apply loop found. Keeps nothing of it for
  // TakeChanges.
  void Follow(const DecodedEntry& entry, Verdict verdict);

  // The verdict that the payload would get in that place. A leader asks before it proposes, so that bad input
  // never enters the ledger. A wrong body is a verdict here.
  absl::StatusOr<Verdict> Precheck(const DecodedPayload& payload, const ProposalContext& context,
                                   const AttestationSource& source, SignatureMemo* memo = nullptr) const;

  // The state remembers the batches that it applied, because `source` may lag behind. The caller says when the
  // source knows those below this attestation number.
  void SourceKnows(uint64_t attestation_number) { recent_batches_.DropBelow(attestation_number); }

  // All of it, for Restore.
  StateSnapshot Snapshot();
  // What changed since the last call (or since AtGenesis or Restore), to be written in one step.
  StateChanges TakeChanges();
  // What the voters sign about the state as it is now. Afterwards, and until the next entry, ProveStatus works.
  Head MakeHead();

  const Place& place() const { return place_; }
  uint64_t applied_index() const { return place_.index; }
  uint64_t attestation_count() const { return place_.attestation_count; }
  const CompactRange& ledger_range() const { return ledger_; }
  Digest LedgerRoot() const { return ledger_.Root(); }

  const Genesis& genesis() const { return *genesis_; }
  const Digest& network() const { return membership_.network; }
  // Who the nodes are. The registry of a version never changes: whoever keeps the pointer may read it while the
  // next entry is applied. The reference is good until then.
  const Membership& membership() const { return membership_; }
  const std::shared_ptr<const Registry>& registry_pointer() const { return membership_.registry; }
  const Registry& registry() const { return *membership_.registry; }

  // The sequence that the key's next transaction must carry, from 1. Also for keys that are not registered.
  uint64_t ExpectedSequence(std::string_view issuer, uint32_t key_id) const;

  // nullopt: no attestation has this number.
  std::optional<Status> StatusOf(uint64_t attestation_number) const;
  const StatusRegister& statuses() const { return status_; }
  // The proof of a number's status under MakeHead's status root. The number must exist.
  StatusProof ProveStatus(uint64_t attestation_number) const { return status_.Prove(attestation_number); }

  // One hash over everything that Restore brings back: equal states have equal fingerprints.
  Digest Fingerprint() const;

 private:
  State() = default;
  State(const State&) = default;

  absl::StatusOr<Verdict> JudgePayload(const DecodedPayload& payload, uint32_t attestation_count,
                                       const ProposalContext& context, const AttestationSource& source,
                                       SignatureMemo* memo) const;
  absl::StatusOr<Verdict> JudgeStatus(const StatusTransaction& transaction,
                                      const AttestationSource& source) const;
  absl::StatusOr<Verdict> JudgeTags(const TagTransaction& transaction, const AttestationSource& source) const;
  // Changes the state. `outcome` has the verdict and gets the rest.
  void Enact(const DecodedEntry& entry, Outcome& outcome);
  void ConsumeNumbers(const DecodedEntry& entry, Outcome& outcome);
  void ApplyAccepted(const DecodedEntry& entry, Outcome& outcome);
  StateMeta Meta() const;
  std::vector<KeySequence> Sequences() const;  // sorted

  std::shared_ptr<const Genesis> genesis_;
  Place place_;
  CompactRange ledger_;
  Membership membership_;
  bool membership_changed_ = false;                                            // since the last TakeChanges
  absl::flat_hash_map<std::pair<std::string, uint32_t>, uint64_t> sequences_;  // last used
  absl::flat_hash_set<std::pair<std::string, uint32_t>> sequences_changed_;
  StatusRegister status_;
  MemoryAttestations recent_batches_;
};

}  // namespace symbolon::ledger
