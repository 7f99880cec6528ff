#pragma once
// Compares a record that is about to be attested with the other records of its person.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "office/admission/logged_acts.h"
#include "office/admission/people_filter.h"
#include "office/rules/admit.h"
#include "office/rules/hold.h"
#include "office/rules/match.h"
#include "office/vault/search/people_index.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// One object serves one request or one table. It is not thread-safe.
class PeopleCheck {
 public:
  // What only the publication `undone` has revoked or suspended holds no record.
  explicit PeopleCheck(Vault& vault, uint64_t undone = 0) : vault_(vault), undone_(undone) {}

  // Names the keys that Of will read (Database::Expect).
  void Expect(const identity::Record& record);
  // `known` has the version that `record` corrects or brings back. A correction waits only for what did not concern that version.
  // The `settled` records do not count.
  absl::StatusOr<RecordFacts> Of(const identity::Record& record, const Comparison& known,
                                 const std::set<RecordId>& settled = {});
  // The same for the rows of a table. After the first hundred, it searches only for those who may have had a revoked or
  // suspended record by then. So other rows cost no statement, and get no `duplicate`.
  absl::StatusOr<RecordFacts> OfRow(const identity::Record& record, const Comparison& known);
  // Tells whether `record` need not wait for `old`, which the same table revokes on the ground of the present act.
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

// Returns the deaths that are confirmed for the person's other records, unless a clerk has said that this one is somebody else's.
absl::StatusOr<Causes> DeathsAgainst(Vault& vault, const StoredVersion& stored);
// Works like ReadStored, for an act that may make the record valid again. It also fills in StoredVersion::deaths.
absl::StatusOr<StoredVersion> ReadToMakeValid(Vault& vault, RecordId id);

}  // namespace symbolon::office
