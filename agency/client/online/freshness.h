#pragma once
// Gathers the evidence by which every online verdict is based on a recent status
// (docs/specification/verdicts.md#freshness). client/verdict/status_rules.h has the rules.
//
// A status that is over a minute old is replaced from a snapshot of all
// statuses, so that no node learns which document is being checked.

#include <absl/status/statusor.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "client/documents/status_list.h"
#include "client/nodes/head_watch.h"
#include "client/offline/known_statuses.h"
#include "client/verdict/status_rules.h"
#include "identity/verify_presentation.h"

namespace symbolon {

// Thread-safe.
class FreshnessRule {
 public:
  // Newer snapshots are kept beside `bundle`, or beside the profile if that is empty.
  explicit FreshnessRule(ClientProfile profile, const std::string& bundle = "");

  const ClientProfile& profile() const { return profile_; }
  HeadWatch& watch() const { return *watch_; }

  // Returns the newest head that this post has seen. It may survey the voters.
  NewestKnownHead NewestHead(const ledger::Trust& trust) const;
  // Fetches a snapshot that is as new as `newest` from a node whose head is later than `after_ms`, unless the post has
  // one. Returns the attestation's status in the newest snapshot that the post then has.
  NewerStatus FetchStatus(uint64_t number, uint64_t after_ms, const NewestKnownHead& newest,
                          size_t signatures);
  // Brings the post's snapshot up to the newest head of `node`, at most every two seconds, and returns the attestation's
  // status in it.
  absl::StatusOr<NewerStatus> SyncStatus(api::Client& node, uint64_t number, size_t signatures);
  // Asks `node` whether the ledger has a status change that the list lacks.
  documents::ListStanding StandingOf(const api::ListScope& list, api::Client& node,
                                     const ledger::Trust& trust, bool linearizable);
  // Applies the rule to the records that the node `finder` has found in a look-up. `size` is the number of ledger
  // entries that the node had at the time. Fails if the node may have missed newer records.
  absl::Status ApplyToMatches(std::vector<std::vector<identity::PresentationResult>>& matches,
                              const std::string& finder, uint64_t size, const ledger::Trust& trust,
                              identity::VerifyOptions limits);

 private:
  bool HasSnapshotOf(const NewestKnownHead& newest) const ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void ReadSnapshot() ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void RenewSnapshot(const NewestKnownHead& newest, uint64_t after_ms) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void ReadRevocations(const ledger::TrustDate& after) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  NewerStatus StatusInSnapshot(uint64_t number, size_t signatures) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  const ClientProfile profile_;
  const std::string bundle_;
  const std::shared_ptr<HeadWatch> watch_;

  std::mutex mutex_;
  std::shared_ptr<const ledger::Trust> trust_ ABSL_GUARDED_BY(mutex_);  // verifies the snapshot
  std::optional<offline::KnownStatuses> statuses_ ABSL_GUARDED_BY(mutex_);
  std::chrono::steady_clock::time_point next_attempt_ ABSL_GUARDED_BY(mutex_);
  std::chrono::steady_clock::time_point next_sync_ ABSL_GUARDED_BY(mutex_);
  bool has_synced_ ABSL_GUARDED_BY(mutex_) = false;  // The last attempt of SyncStatus has succeeded.
  // The revocations that a stalled `finder` node lacks, keyed by issuer and attestation number. The value is true if
  // the revocation names a replacement record.
  std::map<std::pair<std::string, uint64_t>, bool> has_successor_ ABSL_GUARDED_BY(mutex_);
  // For each node, the ledger position up to which ReadRevocations has read.
  std::map<std::string, uint64_t> read_up_to_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon
