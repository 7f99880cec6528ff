#pragma once
// Finds all records of a person, in any ordinary spelling. It checks no access rights, and logs nothing.
//
// A record's subjects are the people that it is about. Their index keys are stored with the record's search words
// (record_index.h), and are added, moved and erased together with the words. Relatives are not indexed.

#include <vector>

#include "absl/status/statusor.h"
#include "office/model/version.h"
#include "office/rules/people.h"

namespace symbolon::office {

class VaultWithSearch;
class VaultKey;

// The newest version of a record of any type and office. It may be revoked or restricted.
struct PersonMatch {
  RecordId id{};
  HeldRecord held;
  NamedPerson person{};  // the subject who matches
  Likeness likeness = Likeness::kNone;
  bool is_linked = false;  // It matches only through another record.
};

// Returns the index key for a former identity. `mark` is the hash of a name and date of birth from before a
// correction.
Bytes FormerIdentityKey(uint64_t mark);
// Tells whether the actor may learn who the record's person was before. After an adoption, only the record's own
// office may.
bool MayFollowFormerIdentity(const Actor& actor, const HeldRecord& held);
// Returns the keys that a version has in addition to its SearchWords.
std::vector<Bytes> PeopleKeysOf(const HeldRecord& held);

// The class is cheap to make, and not thread-safe.
class PeopleIndex {
 public:
  // Selects what a search returns if more than kManyNamesakes records have similar names and birthdays. kAll returns
  // all of these records. kWithHistory returns only the records that share a number with the person, that were
  // revoked, erased, suspended or corrected, or that are confirmed deaths.
  enum Namesakes : uint8_t { kAll, kWithHistory };
  static constexpr size_t kManyNamesakes = 32;
  explicit PeopleIndex(VaultWithSearch& vault, Namesakes namesakes = kAll)
      : vault_(vault), namesakes_(namesakes) {}

  // Prefetches the keys that Find will read (Database::Expect).
  void Expect(const NamedPerson& person, const identity::Record* source);

  // Returns the records with a subject who is the same as or similar to `person`, the oldest first. A former identity
  // counts too. If `person` is the first subject of `source`, pass `source` too, to find records that a clerk
  // corrected under an older release.
  absl::StatusOr<std::vector<PersonMatch>> Find(const NamedPerson& person,
                                                const identity::Record* source = nullptr);
  // Works like Find, and also searches by the numbers, other names and former identities of the person's unrevoked
  // records that the actor may see.
  absl::StatusOr<std::vector<PersonMatch>> FindLinked(const NamedPerson& person,
                                                      const identity::Record* source = nullptr);
  // Returns the restricted births with the person's personal number, whatever their names.
  absl::StatusOr<std::vector<PersonMatch>> RestrictedBirthsOf(const NamedPerson& person);
  // Returns the versions that refer to another document by one of these numbers, as a visa refers to its passport.
  // Each is listed once, the oldest first.
  absl::StatusOr<std::vector<RecordId>> StatingAnyOf(const std::vector<Bytes>& numbers);
  // Prefetches what StatingAnyOf will read for this one number (Database::Expect).
  void ExpectStating(ByteView number);
  // Returns the records that still have a name and birthday which `held` had before a correction.
  absl::StatusOr<std::vector<PersonMatch>> FindByFormerIdentity(const HeldRecord& held);
  // Fills in the former identities of a new version (HeldRecord::former). Call it while the replaced version can
  // still be read.
  absl::Status KeepFormerIdentity(HeldRecord& next);
  // Returns the search keys of the former identities of `held`, recomputed for a vault whose key is `other`.
  absl::StatusOr<std::set<uint64_t>> FormerKeysFor(const HeldRecord& held, const VaultKey& other);

  // Lists the versions that are revoked or suspended, and the confirmed deaths. It returns nothing if there
  // are more than `most`.
  absl::StatusOr<std::optional<std::vector<RecordId>>> NotValid(uint64_t most);

  // Lists up to `most` restricted versions.
  absl::StatusOr<std::vector<RecordId>> Restricted(uint64_t most);

  // Records that the new version `held` may be a duplicate of each record in `held.to_compare`. Call it within the
  // transaction that adds the version.
  absl::Status NotePairs(const HeldRecord& held, uint64_t number_key);
  // Indexes what older releases have added, and removes the keys of what they have erased. It commits in steps.
  absl::Status CatchUp(class UpgradeProgress* progress = nullptr);
  // Removes the index keys of erased versions, as CatchUp does, but indexes nothing. An erasure by a release before
  // 0.3.0 can be detected only through the table `unswept`.
  absl::Status SweepErased();
  // Notes that the keys of this erased version are being removed already, so that SweepErased need not look for them.
  absl::Status NoteSwept(RecordId id);
  // Stores that all versions below `end` are indexed. Call CatchUp before adding versions, and this afterwards.
  absl::Status NoteIndexedBelow(RecordId end);

 private:
  absl::StatusOr<std::vector<RecordId>> Candidates(const NamedPerson& person, const identity::Record* source,
                                                   bool by_name);
  absl::StatusOr<std::vector<PersonMatch>> Matches(const NamedPerson& person, const identity::Record* source,
                                                   bool by_name);

  absl::Status Reindex(RecordId first, uint64_t count);

  VaultWithSearch& vault_;
  const Namesakes namesakes_;
};

}  // namespace symbolon::office
