#pragma once
// Compares a record that is about to be attested with the other records of its person. All sources of records call it.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "office/rules/hold.h"
#include "office/rules/match.h"
#include "office/vault/hash_filter.h"
#include "office/vault/people_index.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// What the other records of its person mean for an incoming record. Only `to_compare` may depend on a record that is hidden from the actor.
struct PeopleFindings {
  std::optional<RecordId> held_by{};    // The record waits for a clerk because of this one.
  std::optional<RecordId> duplicate{};  // This valid record is of the same event.
  bool resembles_ended = false;         // A revoked or suspended record is similar.
  std::vector<RecordId> to_compare{};   // These go into HeldRecord::to_compare.
  bool loses_dissolution = false;       // `held_by` is its own last version.
};

// Tells whether a source's record lacks the dissolution of the version that it would correct or bring back.
bool RemovesDissolution(const identity::Record& record, const Comparison& known);

// One object serves one request or one table. It is not thread-safe.
class PeopleCheck {
 public:
  // What only the publication `undone` has revoked or suspended holds no record.
  explicit PeopleCheck(Vault& vault, uint64_t undone = 0) : vault_(vault), undone_(undone) {}

  // `known` has the version that `record` corrects or brings back. A correction waits only for what did not concern that version.
  absl::StatusOr<PeopleFindings> Of(const identity::Record& record, const Comparison& known = {});
  // The same for the rows of a table. After the first hundred, it searches only for those who may have had a revoked or
  // suspended record by then. So other rows cost no statement, and get no `duplicate`.
  absl::Status CheckRow(uint64_t line, const identity::Record& record, const Comparison& known);
  // Notes that another row of the table holds this one.
  void HoldLine(uint64_t line) { lines_[line].held_by = kNoRecord; }
  // Returns what CheckRow has found, if anything.
  PeopleFindings OfLine(uint64_t line) const {
    return lines_.contains(line) ? lines_.at(line) : PeopleFindings();
  }
  // Tells whether `record` need not wait for `old`, which the same table revokes on the ground of the present act.
  absl::StatusOr<bool> MayReplace(const HeldRecord& old, const identity::Record& record);
  // Tells a clerk why a single record waits, and what to do.
  absl::StatusOr<std::string> Explain(const PeopleFindings& held);

 private:
  enum class Bearing : uint8_t {
    kNone,
    kDuplicate,
    kResembles,
    kRepeatsCancelled,
    kRepeatsDuplicate,
    kRepeats,
    kAfterDeath
  };
  struct Related {
    RecordId id{};
    Bearing bearing = Bearing::kNone;
    bool is_visible = true;
  };

  absl::StatusOr<std::vector<Related>> RelatedTo(const identity::Record& record, std::optional<RecordId> own);
  absl::StatusOr<Bearing> BearingOf(const PersonMatch& match, const identity::Record& record);
  absl::StatusOr<bool> IsAfterDeath(const identity::Record& document, const PersonMatch& holder);
  absl::StatusOr<std::set<std::string>> GroundsOf(const StoredVersion& stored);
  bool WasOnlyCancelled(const StoredVersion& stored, const std::set<std::string>& grounds) const;
  absl::StatusOr<std::optional<RecordId>> CauseAgainst(const identity::Record& record);
  absl::Status WatchNotValid(const identity::RecordType& type);
  void Watch(const HeldRecord& held);
  bool MayBeWatched(const identity::Record& record) const;

  Vault& vault_;
  uint64_t undone_;
  std::map<uint64_t, PeopleFindings> lines_;
  uint64_t rows_ = 0, next_try_ = 100;
  std::optional<HashFilter> watched_;
  bool watches_any_ = false, watches_corrected_ = false;
  std::optional<std::vector<std::pair<IdRanges, std::string>>>
      revocations_;  // with their grounds, the newest first
};

}  // namespace symbolon::office
