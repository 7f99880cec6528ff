#pragma once
// Stores the identities of "protected people": everybody whom a record has shown to be a possible refugee
// (rules/flight.h). An identity is stored even if the record is not, and outlasts the record. Only an explicit erasure
// removes an identity. Identities are encrypted, and found by keyed hashes.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "office/rules/people.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// The class is cheap to make, checks no access, and is not thread-safe.
class ProtectedPeople {
 public:
  explicit ProtectedPeople(VaultWithRecords& vault);

  // A record to examine for protected people.
  struct Seen {
    const identity::Record* record = nullptr;  // may be incomplete, or null
    RecordId version{};                        // kNoRecord if the vault does not store the record
  };
  // Stores the identities of the people whom these records show to be possible refugees. Other records cause no
  // query.
  absl::Status Add(std::vector<Seen> all);
  // Calls Add for a batch. If the batch corrects a record that named a protected person, the people that the record
  // is about are protected under both their old and new identities.
  absl::Status AddBatch(const VaultBatch& batch);
  // Call this before these record versions expire. A version that mentions a protected person, for example as a
  // parent, may be the only link between that person and the people whom the record is about. This function stores
  // those people's identities, so that they stay protected.
  absl::Status KeepLinksOf(const std::vector<RecordId>& ids);
  // Stores the identity of a deceased person of whom this office and a protection agency have told each other.
  absl::Status AddDeceased(const Seen& death) { return StoreAll({death}); }
  // Returns the protected identities that may be this person's.
  absl::StatusOr<std::vector<identity::Record>> Matching(const NamedPerson& person);
  // Returns the same, and the stored versions that these identities come from, also the replaced and revoked ones.
  absl::StatusOr<std::vector<identity::Record>> RecordsOf(const NamedPerson& person);
  // Tells whether this may be a protected person.
  absl::StatusOr<bool> Has(const NamedPerson& person);
  absl::StatusOr<bool> HasAny();

  // Erases the identities that came from any version of these records, or from refused table rows with the same
  // register numbers. Call it in a transaction.
  absl::Status EraseWith(const std::vector<RecordId>& records);
  // Returns the identities that have all of these names, numbers or dates of birth, and that no stored version still
  // states.
  absl::StatusOr<std::vector<identity::Record>> WithoutRecord(const std::vector<std::string>& words);
  // Forgets an identity that WithoutRecord has returned.
  absl::Status Erase(const identity::Record& kept);

  // Finds the added identities that are missing because a backup was restored. Returns their lines in the erasures
  // file, which lies outside the vault and survives a restore.
  absl::StatusOr<std::vector<std::string>> LostAdditions();
  // Records that the missing identities were entered again, so that LostAdditions no longer reports them.
  absl::Status NoteAdditionsAreBack();

  // Updates the identities for the records that older releases have added or erased. It commits in steps.
  absl::Status CatchUp(class UpgradeProgress& progress);
  // Copies the identities from `source`, a vault that is being merged into this vault. Adds `offset` to the record ids.
  absl::Status TakeOver(VaultWithRecords& source, uint64_t offset);

 private:
  uint64_t MarkOf(const identity::Record& kept) const;
  absl::StatusOr<identity::Record> Get(uint64_t mark);
  absl::StatusOr<std::vector<RecordId>> VersionsWith(uint64_t mark);
  absl::StatusOr<bool> Store(const Seen& seen, Rows& keys);
  absl::Status StoreAll(const std::vector<Seen>& all);
  // If version `id` names a protected person, stores the identities in that version and in its correction `next`, if
  // any. Does nothing if both versions name the same people.
  absl::Status KeepLink(RecordId id, const Seen& next);
  // Erases this identity and similar identities with the same register number, except where a version still refers to
  // the identity.
  absl::Status EraseUnlinkedLike(const identity::Record& erased);

  VaultWithRecords& vault_;
  Database& database_;
};

}  // namespace symbolon::office
