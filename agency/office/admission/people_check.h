#pragma once
// Compares a record that is about to be published with the same person's other records. A conflict can cause the record
// to be "held": it stays unpublished until a clerk decides.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "office/admission/people_filter.h"
#include "office/rules/admit.h"
#include "office/rules/hold.h"
#include "office/rules/match.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/search/people_index.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Use one object per request or imported table. It is not thread-safe.
class PeopleCheck {
 public:
  // `undone` identifies an import that is being undone. Revocations and suspensions that only this import made are
  // ignored.
  explicit PeopleCheck(Vault& vault, uint64_t undone = 0) : vault_(vault), undone_(undone) {}

  // Prefetches the index keys that Of() will read (Database::Expect).
  void Expect(const identity::Record& record);
  // Returns the conflicts between `record` and the person's other records, except the records in `settled`. `known`
  // names the stored version that `record` corrects or republishes. A correction is held only for conflicts that the
  // stored version did not have. A revoked record that returns is also held for earlier ones.
  absl::StatusOr<RecordFacts> Of(const identity::Record& record, const Comparison& known,
                                 const std::set<RecordId>& settled = {});
  // Like Of(), but faster for the rows of a table. After a hundred or more rows, it builds a filter of the people with
  // a revoked, suspended or restricted record, and searches only for them. Other rows then cost no query, and get no
  // RecordFacts::duplicate.
  absl::StatusOr<RecordFacts> OfRow(const identity::Record& record, const Comparison& known);
  // Whether `record` may replace `old` without being held, when the same import revokes `old`. The answer depends on
  // the ground (such as error or fraud) that the current user has given for the revocation.
  absl::StatusOr<bool> MayReplace(const HeldRecord& old, const identity::Record& record);
  // Gives the causes that tables have set before release 0.6.0 their grounds, as far as the log tells them.
  absl::Status RecallGrounds(StoredVersion& stored);
  // Describes a conflicting record for a clerk by its attestation number and grounds, unless they are confidential.
  absl::StatusOr<Evidence> EvidenceOf(RecordId id);

 private:
  // How another record of the person affects the new record.
  enum class Bearing : uint8_t {
    kNone,
    // The other record is valid, and registers the same event.
    kDuplicate,
    // The other record would conflict, but its person is only similar.
    kResembles,
    // The new record repeats a record that was revoked only for an office's error or at the holder's request.
    kRepeatsCancelled,
    // The new record repeats a record that was revoked or suspended only as a duplicate.
    kRepeatsDuplicate,
    // The new record repeats any other revoked or suspended record.
    kRepeats,
    // The new record is a document whose holder's birth record was revoked or suspended for fraud.
    kRestsOnFraud,
    // The new record is a document whose holder has died.
    kAfterDeath
  };
  struct Related {
    RecordId id{};
    Bearing bearing = Bearing::kNone;
    bool is_visible = true;
    std::set<uint64_t> deaths{};  // the notices, with kAfterDeath
  };

  // Returns the person's records that affect `record`. It skips `own`, the version that `record` would replace.
  absl::StatusOr<std::vector<Related>> RelatedTo(const identity::Record& record, std::optional<RecordId> own);
  absl::Status AddFraudulentBirths(const NamedPerson& holder, const std::vector<PersonMatch>& matches,
                                   std::vector<Related>& all);
  absl::StatusOr<RecordFacts> FactsOf(const std::vector<Related>& all);
  // Removes from `all` the conflicts that the stored version `own` already had, unless they prevent its return.
  absl::Status RemoveEarlierConflicts(RecordId own, std::vector<Related>& all);
  // Tells whether this record stands against the return of a revoked record of the same person.
  absl::StatusOr<bool> HoldsReturn(const Related& other);
  absl::StatusOr<Bearing> BearingOf(const PersonMatch& match, const identity::Record& record);
  // Returns the notices of the holder's confirmed deaths after which the document may have been issued.
  absl::StatusOr<std::set<uint64_t>> DeathsBefore(const identity::Record& document,
                                                  const PersonMatch& holder);
  absl::Status AddRestrictedBirths(const identity::Record& record, RecordFacts& facts);
  // Tells whether another eVisa than `own` for this visa's passport was suspended or revoked for a loss.
  absl::StatusOr<bool> HasLostPassport(const identity::Record& visa, std::optional<RecordId> own);
  absl::StatusOr<std::set<std::string>> GroundsOf(StoredVersion& stored);
  // Whether the version was revoked only for an office's error or at the holder's request.
  absl::StatusOr<bool> WasOnlyCancelled(const StoredVersion& stored, const std::set<std::string>& grounds);
  // Finds a visible record of the person that is affected by fraud, a court order or a death.
  absl::StatusOr<std::optional<RecordId>> CauseAgainst(const identity::Record& record);
  // Builds `watched_`, the filter that OfRow uses, unless building it would cost more than the searches made so far.
  absl::Status BuildPeopleFilter(const identity::RecordType& type);

  Vault& vault_;
  uint64_t undone_;
  // The number of rows so far, and the number at which OfRow next tries to build the filter.
  uint64_t rows_ = 0, next_try_ = 100;
  std::optional<PeopleFilter> watched_;

  LoggedActs revocations_{vault_, Act::kRevoke}, suspensions_{vault_, Act::kSuspend};
};

// Returns the deaths that are confirmed for the person's other records, unless a clerk has decided that
// `stored` is somebody else's record.
absl::StatusOr<Causes> DeathsAgainst(Vault& vault, const StoredVersion& stored);
// Reads a stored version like ReadStored, and also fills in StoredVersion::deaths. Use it before a change that may make
// the record valid again.
absl::StatusOr<StoredVersion> ReadToMakeValid(Vault& vault, RecordId id);

}  // namespace symbolon::office
