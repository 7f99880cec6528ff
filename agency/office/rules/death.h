#pragma once
// The pure rules by which a clerk suspends the records of a person who has died, or lifts that suspension.

#include <absl/status/statusor.h>

#include <vector>

#include "office/rules/decide.h"

namespace symbolon::office {

// A record of the vault, and how it relates to a death.
struct ComparedRecord {
  StoredVersion stored;
  bool is_match = false;         // false if a clerk found the record by searching, or if it no longer matches
  bool is_marked = false;        // the record was suspended for this death
  bool is_by_name_only = false;  // the record matches, but only by its names
  bool sex_differs = false;      // the record matches, but states a different sex
  // The record does not match, but resembles the death or a record for which the death was confirmed.
  bool is_similar = false;
  // The data that the vault still has of a record whose retention period has ended. It is set only if the death notice
  // states the record's number.
  std::optional<HeldRecord> expired{};
  bool is_same = false;  // the date of birth matches, and so do the names or a number (Likeness::kSame)
};

// Refuses a notice that does not report a death. Fails with `death_not_valid` unless the death is valid in the vault
// and on the ledger, and its content still exists (`has_event`).
absl::Status CheckDeathIsValid(const StoredNotice& notice, bool has_event, bool is_valid_on_ledger);

// Plans to suspend all of `records` for the death, or none. Unless the clerk overrides the matching with `by_hand`, it
// refuses a record that does not match (`no_match`), or that matches by name only or has another sex (`weak_match`).
absl::StatusOr<Decided> DecideDeath(uint64_t notice, const std::vector<ComparedRecord>& records,
                                    bool by_hand);

// The result of lifting the suspensions for a death.
struct Undone {
  std::vector<RecordId> reinstated{};
  std::vector<RecordId> staying{};  // these stay suspended for another cause
  Causes causes{};                  // the causes that keep `staying` suspended
};

struct UnmarkDecision {
  Decided reinstatement{};
  Undone undone{};
};

// Plans to lift this death's suspension from the `named` records. If `named` is empty, it uses all of `marked`, the
// records that are suspended for this death. A record is reinstated only if it has no other cause of suspension. Fails
// with `not_marked` if this death has not suspended a named record.
absl::StatusOr<UnmarkDecision> DecideUndo(uint64_t notice, const std::vector<StoredVersion>& marked,
                                          const std::vector<RecordId>& named);

// Tells whether a death can suspend records of this type.
bool ProvesIdentity(const identity::RecordType& type);

}  // namespace symbolon::office
