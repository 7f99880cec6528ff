#pragma once
// Keeps the versions that do not get all look-up tags with their batch, and the mappings whose revoked rows are attested.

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
  bool is_due = false;         // It lacks the tags of its scope, even if the rest of its batch has theirs.
  bool awaits_status = false;  // The ledger has yet to hear of its suspension or reinstatement.
};

// The class is cheap to make. It works within the caller's transaction, if there is one.
class TagLimits {
 public:
  explicit TagLimits(Vault& vault);

  absl::StatusOr<TagScope> ScopeOf(RecordId id);
  absl::StatusOr<TagScope> ScopeOfNew(const HeldRecord& next);
  // Tells whether a version is revoked, and its batch has got tags on this network.
  absl::StatusOr<bool> FindsAsRevoked(RecordId id);
  // Returns the limits of a batch. An ordinary version has none.
  absl::StatusOr<std::map<RecordId, TagLimit>> Of(const AttestedBatch& batch);
  // Returns the first id of the oldest batch with due tags.
  absl::StatusOr<std::optional<RecordId>> FirstDueBatch();

  // Notes the limits of a new batch, and returns its versions that are revoked at once (IsBornRevoked).
  absl::StatusOr<std::vector<RecordId>> Add(const VaultBatch& batch);
  // Makes the tags of a version due, if its restriction has withheld them.
  absl::Status Lift(RecordId id);
  // Makes the tags of a version due, if a revocation in OpenCRVS has withheld them.
  absl::Status Reinstate(RecordId id);
  absl::Status NoteTagged(const std::map<RecordId, TagLimit>& limits);

  // These read and log the confirmation of the actor's office that the revoked rows of a mapping are attested.
  // A confirmation of the whole agency holds for all its offices.
  absl::StatusOr<bool> IsConfirmed(const Digest& mapping);
  absl::Status Confirm(const Digest& mapping);
  // Call it when the limits of a merged vault are copied. Its confirmations go to its new office.
  absl::Status FinishMerge(Vault& source, OfficeId office);

 private:
  Vault& vault_;
  Database& database_;
};

}  // namespace symbolon::office
