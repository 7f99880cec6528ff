#pragma once
// Compares a record that is about to be attested with the other records of its person.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "office/admission/people_filter.h"
#include "office/rules/admit.h"
#include "office/rules/hold.h"
#include "office/rules/match.h"
#include "office/vault/log/logged_acts.h"
#include "office/vault/search/people_index.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// One object serves one request or one table. It is not thread-safe.
class PeopleCheck {
 public:
  // Revocations and suspensions that only the publication `undone` has made do not hold a record back.
  explicit PeopleCheck(Vault& vault, uint64_t undone = 0) : vault_(vault), undone_(undone) {}

  // Prefetches the keys that Of will read (Database::Expect).
  void Expect(const identity::Record& record);
  // Returns what the person's other records say against `record`, ignoring the `settled` ones. `known` has the version that
  // `record` corrects or brings back. A correction is held only for objections that did not apply to that version.
  absl::StatusOr<RecordFacts> Of(const identity::Record& record, const Comparison& known,
                                 const std::set<RecordId>& settled = {});
  // Works like Of for a row of a table. After the first hundred rows, it searches only for people who may have had a revoked
  // or suspended record by then. Other rows cost no query, and get no RecordFacts::duplicate.
  absl::StatusOr<RecordFacts> OfRow(const identity::Record& record, const Comparison& known);
  // Tells whether `record` may replace `old` without being held. The same table revokes `old`, on the current
  // author's ground.
  absl::StatusOr<bool> MayReplace(const HeldRecord& old, const identity::Record& record);
  absl::StatusOr<Evidence> EvidenceOf(RecordId id);

 private:
  enum class Bearing : uint8_t {
    kNone,
    kDuplicate,
    kResembles,
    kRepeatsCancelled,
    kRepeatsDuplicate,
    kRepeats,
    kRestsOnFraud,
    kAfterDeath
  };
  struct Related {
    RecordId id{};
    Bearing bearing = Bearing::kNone;
    bool is_visible = true;
  };

  absl::StatusOr<std::vector<Related>> RelatedTo(const identity::Record& record, std::optional<RecordId> own);
  absl::Status AddFraudulentBirths(const NamedPerson& holder, const std::vector<PersonMatch>& matches,
                                   std::vector<Related>& all);
  absl::StatusOr<RecordFacts> FactsOf(const std::vector<Related>& all);
  absl::StatusOr<Bearing> BearingOf(const PersonMatch& match, const identity::Record& record);
  absl::StatusOr<bool> IsAfterDeath(const identity::Record& document, const PersonMatch& holder);
  absl::StatusOr<std::set<std::string>> GroundsOf(const StoredVersion& stored);
  absl::StatusOr<bool> WasOnlyCancelled(const StoredVersion& stored, const std::set<std::string>& grounds);
  absl::StatusOr<std::optional<RecordId>> CauseAgainst(const identity::Record& record);
  absl::Status WatchNotValid(const identity::RecordType& type);

  Vault& vault_;
  uint64_t undone_;
  uint64_t rows_ = 0, next_try_ = 100;
  std::optional<PeopleFilter> watched_;

  LoggedActs revocations_{vault_, Act::kRevoke}, suspensions_{vault_, Act::kSuspend};
};

// Returns the deaths that are confirmed for the person's other records, unless a clerk has decided that
// `stored` is somebody else's record.
absl::StatusOr<Causes> DeathsAgainst(Vault& vault, const StoredVersion& stored);
// Works like ReadStored, for an act that may make the record valid again. It also fills in StoredVersion::deaths.
absl::StatusOr<StoredVersion> ReadToMakeValid(Vault& vault, RecordId id);

}  // namespace symbolon::office
