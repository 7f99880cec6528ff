#pragma once
// Tracks the record versions whose look-up tags are limited or delayed. A look-up tag is a keyed pseudonym on the
// ledger by which partners find a record. Also stores for which import mappings an office has confirmed that revoked
// rows are published.

#include <absl/status/statusor.h>

#include <map>

#include "office/rules/tag_scope.h"
#include "office/vault/vault.h"

namespace symbolon::office {

inline constexpr char kTagLimitsSchema[] = R"(
CREATE TABLE IF NOT EXISTS tag_limits (id INTEGER PRIMARY KEY, scope INTEGER NOT NULL, is_due INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS tags_due ON tag_limits (id) WHERE is_due = 1;
CREATE TABLE IF NOT EXISTS confirmed_mappings (office INTEGER, mapping BLOB, PRIMARY KEY (office, mapping)) WITHOUT ROWID;
)";

struct TagLimit {
  TagScope scope = TagScope::kAll;
  // True if the tags that `scope` allows are still to be published, even if the rest of the batch is tagged.
  bool is_due = false;
  bool awaits_status = false;  // Its suspension or reinstatement has not reached the ledger yet.
};

// The class is cheap to make. It works within the caller's transaction, if there is one.
class TagLimits {
 public:
  explicit TagLimits(Vault& vault);

  absl::StatusOr<TagScope> ScopeOf(RecordId id);
  // Computes the scope for a version that is about to be stored.
  absl::StatusOr<TagScope> ScopeOfNew(const HeldRecord& next);
  // Tells whether a version is revoked, and its batch has got tags on this network.
  absl::StatusOr<bool> FindsAsRevoked(RecordId id);
  // Returns the limits of the versions in a batch. Versions without a limit are omitted.
  absl::StatusOr<std::map<RecordId, TagLimit>> Of(const AttestedBatch& batch);
  // Returns the first id of the oldest batch whose delayed tags are queued for publication.
  absl::StatusOr<std::optional<RecordId>> FirstDueBatch();

  // Stores the limits of a new batch, and returns its versions that are revoked at once (IsBornRevoked).
  absl::StatusOr<std::vector<RecordId>> Add(const VaultBatch& batch);
  // Queues the tags that were withheld because the version was restricted.
  absl::Status Lift(RecordId id);
  // Queues the tags that were withheld because OpenCRVS, the civil registration system, had revoked the record.
  absl::Status Reinstate(RecordId id);
  // Marks the queued tags of these versions as published.
  absl::Status NoteTagged(const std::map<RecordId, TagLimit>& limits);

  // These read and store the acting office's confirmation that rows which this mapping reads as revoked are published
  // too. Confirm is logged. A confirmation by the whole agency applies to all its offices.
  absl::StatusOr<bool> IsConfirmed(const Digest& mapping);
  absl::Status Confirm(const Digest& mapping);
  // Copies the confirmations of the merged vault `source` to `office`. Call it when that vault's limits are copied.
  absl::Status FinishMerge(Vault& source, OfficeId office);

 private:
  Vault& vault_;
  Database& database_;
};

}  // namespace symbolon::office
