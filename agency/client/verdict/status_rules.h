#pragma once
// Decides which of several known statuses of a record counts, and whether that is fresh enough
// (docs/specification/verdicts.md#freshness). The functions have no side effects.

#include <absl/status/statusor.h>

#include <cstdint>
#include <memory>
#include <optional>

#include "client/nodes/newest_head.h"
#include "client/verdict/join.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

struct StatusAsOf {
  ledger::Status status = ledger::Status::kValid;
  ledger::HeadFacts head{};
};

// A status that a node has proved. The post should keep it for its next outage.
struct ProvedStatus {
  uint64_t number = 0;
  ledger::Status status = ledger::Status::kValid;
  uint64_t head_size = 0, time_ms = 0;
};

// What a post's files say about one attestation.
struct StoredStatus {
  struct InSnapshot {
    ledger::HeadFacts head;
    // There is no status if the attestation is newer than the snapshot. An error means that the snapshot is damaged.
    absl::StatusOr<std::optional<ledger::Status>> status;
    bool has_number = true;         // The snapshot's head covers the attestation.
    bool is_in_segments = false;    // Damage is then limited to one segment.
    bool lacks_signatures = false;  // The post demands more signatures for a valid status than the head has.
  };
  std::optional<InSnapshot> snapshot{};
  std::optional<StatusAsOf> refusal{};  // A node has proved this revocation or suspension since the snapshot.
  absl::Status unread_refusal{};        // The post may have a refusal, but cannot read it.
};

// A status from a snapshot that was fetched because the record's own status lags.
struct NewerStatus {
  StoredStatus stored{};
  std::shared_ptr<const ledger::Trust> trust{};  // These members have signed the snapshot.
};

// Returns the first part of a verdict, for a record that is proved genuine.
identity::PresentationResult JudgeFacts(identity::PresentationFacts facts,
                                        const identity::VerifyOptions& limits, std::string detail = "");

// Gives `record` the stored status if that counts: a revocation from any source does, and otherwise the newest status.
// Returns whether the status is now the snapshot's. Fails if the snapshot is needed, but damaged.
absl::StatusOr<bool> ApplyStoredStatus(const StoredStatus& stored, const identity::VerifyOptions& limits,
                                       identity::PresentationResult& record);
// Works like ApplyStoredStatus, but ignores a damaged snapshot, and one that is no newer than the record's status.
bool ApplyNewerStatus(const NewerStatus& newer, const identity::VerifyOptions& limits,
                      identity::PresentationResult& record);

// Whether the record has a proved status that is not final.
bool MayChange(const identity::PresentationResult& record);
// Whether a status lags so much that the post should fetch a newer one.
bool WantsNewer(const ledger::HeadFacts& status, const NewestKnownHead& newest, uint64_t now_ms);

struct StatusAge {
  uint64_t age_ms = 0;  // So long ago, the status was last known to hold.
  uint64_t lag_ms = 0;  // By so much it is behind a head that a majority has signed.
};
// A status is as old as the newest head that shows no change to it.
StatusAge AgeOf(const ledger::HeadFacts& status, const NewestKnownHead& newest, uint64_t now_ms);
// Gives that age to `record`, which must have facts. Returns the part kTooOld if the status is over kMaxLagMs old, and
// otherwise a green part. With `limits.accepts_old_status`, only the lag counts here.
VerdictPart JudgeAge(StatusAge age, const identity::VerifyOptions& limits,
                     identity::PresentationResult& record);

// What is known about a record that a lagging node has found in a look-up.
struct LaggingMatch {
  NewerStatus newer;
  NewestKnownHead newest;
  std::optional<bool> has_successor;  // This is set if the record's revocation was read from another node.
  bool may_lack_records = false;      // The lagging node may not have the record's successor.
};
VerdictParts JudgeLaggingMatch(identity::PresentationResult record, const LaggingMatch& known,
                               const identity::VerifyOptions& limits);

}  // namespace symbolon
