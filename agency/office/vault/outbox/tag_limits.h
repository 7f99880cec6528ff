#pragma once
// Tracks the record versions whose look-up tags are limited or delayed. A look-up tag is a keyed pseudonym on the
// ledger by which partners find a record. Also stores, for each import mapping (the rules for reading a table's
// columns), whether an office has agreed to publish the rows that the table marks as revoked.

#include <absl/status/statusor.h>

#include <map>
#include <optional>
#include <set>
#include <string>

#include "office/rules/tag_scope.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

struct TagLimit {
  // Says which tags the version may have: all, only the tag for its certificate or document number, or none.
  TagScope scope = TagScope::kAll;
  // True if the tags that `scope` allows are still to be published, even if the rest of the batch is tagged.
  bool is_due = false;
  // True if the version's suspension or reinstatement has not reached the ledger yet.
  bool awaits_status = false;
};

// The class is cheap to make. It works within the caller's transaction, if there is one.
class TagLimits {
 public:
  explicit TagLimits(VaultWithSearch& vault);

  absl::StatusOr<TagScope> ScopeOf(RecordId id);
  // Computes the scope for a version that is about to be stored.
  absl::StatusOr<TagScope> ScopeOfNew(const HeldRecord& next);
  // Tells whether a look-up can find this version as revoked: the version is revoked, and its batch has tags on the
  // current network.
  absl::StatusOr<bool> FindsAsRevoked(RecordId id);
  // Returns the limits of the versions in a batch. Versions without a limit are omitted.
  absl::StatusOr<std::map<RecordId, TagLimit>> Of(const AttestedBatch& batch);
  // Returns the first id of the oldest batch whose delayed tags are queued for publication.
  absl::StatusOr<std::optional<RecordId>> FirstDueBatch();

  // Stores the limits of a new batch, and returns its versions that are revoked at once (IsRevokedAtOnce).
  absl::StatusOr<std::vector<RecordId>> Add(const VaultBatch& batch);
  // Deletes the limits of a batch that is withdrawn.
  absl::Status Remove(RecordId first, uint64_t count);
  // Queues the tags that were withheld because the version was restricted, unless they wait for OpenCRVS.
  absl::Status Lift(RecordId id);
  // These write and read the note that the tags of the record with this number wait until OpenCRVS tells whether it has
  // sealed the event. Write it before you store the record with `withholds_tags`.
  absl::Status AwaitSeal(const identity::RecordType& type, ByteView number);
  absl::StatusOr<bool> AwaitsSeal(const identity::RecordType& type, ByteView number);
  // Removes that note, if there is one. It then queues the tags of the record's `newest` version, unless that is restricted
  // or may be the copy of a restricted birth.
  absl::Status EndWaitForSeal(const identity::RecordType& type, ByteView number,
                              std::optional<RecordId> newest);
  // Queues the tags that were withheld because OpenCRVS, the civil registration system, had revoked the record.
  absl::Status Reinstate(RecordId id);
  // Marks the queued tags of these versions as published.
  absl::Status NoteTagged(const std::map<RecordId, TagLimit>& limits);

  // These read and store the acting office's confirmation that rows which this mapping reads as revoked are published
  // too. Confirm is logged. A confirmation by the whole agency applies to all its offices.
  absl::StatusOr<bool> IsConfirmed(const Digest& mapping);
  absl::Status Confirm(const Digest& mapping);
  // Copies the confirmations of the merged vault `source` to `office`. Call it after copying that vault's tag limits.
  absl::Status FinishMerge(VaultWithSearch& source, OfficeId office);

 private:
  absl::StatusOr<bool> HasNumberOfErasedWithTags(const HeldRecord& next);

  VaultWithSearch& vault_;
  Database& database_;
  std::optional<std::set<std::string>> lost_restrictions_;  // Loaded on first use.
};

}  // namespace symbolon::office
