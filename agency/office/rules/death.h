#pragma once
// The pure rules by which a clerk suspends the records of a person who has died, and takes that back.

#include <absl/status/statusor.h>

#include <vector>

#include "office/rules/decide.h"

namespace symbolon::office {

// A record of the vault, and how it relates to a death.
struct ComparedRecord {
  StoredVersion stored;
  bool is_match = false;         // false if a clerk has searched for it, or if it matches no more
  bool is_marked = false;        // it was suspended for this death
  bool is_by_name_only = false;  // it matches, but by nothing except the names
  bool sex_differs = false;      // it matches, but has another sex
  bool is_similar = false;       // it does not match, but resembles the death or a record that was confirmed
  // What is left of the record, if it has expired and the death states its number.
  std::optional<HeldRecord> expired{};
  bool is_same = false;  // it matches with Likeness::kSame
};

// Refuses a notice that is no death. Fails with `death_not_valid` unless the death is valid here and on the ledger, and its
// content (`has_event`) was not destroyed.
absl::Status CheckDeathIsValid(const StoredNotice& notice, bool has_event, bool is_valid_on_ledger);

// Plans to suspend all of `records` for the death, or none. Without `by_hand` it refuses a record that does not match
// (`no_match`), or that matches by name only or has another sex (`weak_match`).
absl::StatusOr<Decided> DecideDeath(uint64_t notice, const std::vector<ComparedRecord>& records,
                                    bool by_hand);

struct Undone {
  std::vector<RecordId> reinstated{};
  std::vector<RecordId> staying{};  // these stay suspended for another cause
  Causes causes{};                  // the causes that keep `staying` suspended
};

struct UnmarkDecision {
  Decided reinstatement{};
  Undone undone{};
};

// Plans to lift this death's suspension from the `named` records, or from all of `marked` if none is named. Only a record
// without another cause is reinstated. Fails with `not_marked` for one that this death has not suspended.
absl::StatusOr<UnmarkDecision> DecideUndo(uint64_t notice, const std::vector<StoredVersion>& marked,
                                          const std::vector<RecordId>& named);

// Tells whether a death can suspend records of this type.
bool ProvesIdentity(const identity::RecordType& type);

}  // namespace symbolon::office
