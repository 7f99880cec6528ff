#pragma once
// Remembers everybody whom a record has shown to be a possible refugee (rules/flight.h), whatever becomes of
// the record, and even if it is never stored. Only an explicit erasure removes an identity. Identities are
// encrypted, and found by keyed hashes.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "office/rules/people.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// `mark` is a keyed hash of the identity. The trigger is needed because the ids of a batch that the ledger
// refuses are reused.
inline constexpr char kProtectionSchema[] = R"(
CREATE TABLE IF NOT EXISTS protected_people (mark INTEGER PRIMARY KEY, sealed BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS protected_keys (hash INTEGER, mark INTEGER, PRIMARY KEY (hash, mark)) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS protected_versions (id INTEGER PRIMARY KEY, mark INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS protected_marks ON protected_versions (mark);
CREATE TRIGGER IF NOT EXISTS unprotected AFTER DELETE ON records BEGIN DELETE FROM protected_versions WHERE id = old.id; END;
)";

// The class is cheap to make, checks no access, and is not thread-safe.
class ProtectedPeople {
 public:
  explicit ProtectedPeople(Vault& vault);

  struct Seen {
    const identity::Record* record = nullptr;  // It may be incomplete, or null.
    RecordId version{};                        // This is kNoRecord if the vault does not store it.
  };
  // Stores the identities of the people whom these records show to be possible refugees. Other records cause no
  // query.
  absl::Status Add(std::vector<Seen> all);
  // Calls Add for a batch. If the batch corrects a record that named a protected person, the people that the record
  // is about are protected under both their old and new identities.
  absl::Status AddBatch(const VaultBatch& batch);
  // Call this before these record versions expire. If a version names a protected person, the people that it is about
  // are stored, so that they stay protected.
  absl::Status KeepLinksOf(const std::vector<RecordId>& ids);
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

  // Returns the lines of the erasures file (which survives a restore) about added identities that a restore has lost.
  absl::StatusOr<std::vector<std::string>> LostAdditions();
  // Marks those identities as entered again, so that LostAdditions no longer reports them.
  absl::Status NoteAdditionsAreBack();

  // Catches up with what older releases have added and erased. It commits in steps.
  absl::Status CatchUp(class UpgradeProgress& progress);
  // Copies the identities of a vault that is being merged, whose ids grow by `offset`.
  absl::Status TakeOver(Vault& source, uint64_t offset);

 private:
  uint64_t MarkOf(const identity::Record& kept) const;
  absl::StatusOr<identity::Record> Get(uint64_t mark);
  absl::StatusOr<std::vector<RecordId>> VersionsWith(uint64_t mark);
  absl::StatusOr<std::vector<identity::Record>> Matching(const NamedPerson& person);
  absl::StatusOr<bool> Store(const Seen& seen, Rows& keys);
  absl::Status StoreAll(const std::vector<Seen>& all);
  absl::Status KeepLink(RecordId id, const Seen& next);
  absl::Status EraseUnlinkedLike(const identity::Record& erased);

  Vault& vault_;
  Database& database_;
};

}  // namespace symbolon::office
