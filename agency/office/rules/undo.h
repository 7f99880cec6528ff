#pragma once
// These pure rules undo a publication (one run of publishing a table). They replay a record's history without that
// publication, and compare the result with the current record.

#include <optional>

#include "office/model/publication.h"
#include "office/rules/plan.h"

namespace symbolon::office {

// Returns why the record is revoked, or nothing if its history alone leaves it valid.
std::optional<Ending> EndingBy(const RecordHistory& history);

// Returns the data that must be stored to undo a table's correction, keyed by the attributes' slot numbers.
std::map<uint8_t, ChangedValue> ChangedValues(const HeldRecord& before, const identity::Record& after);

// Tells whether to record a row that repeats a suspension or revocation, so that the status survives if the earlier
// publication is undone.
bool IsWorthRepeating(const RecordHistory& history, RecordEvent::Kind kind, uint64_t source,
                      const std::string& source_name = "");

struct UndoDecision {
  bool revokes = false;
  std::optional<HeldRecord> next{};  // the version to attest
  // Whether the table's source suspends the record after the undo. It is unset if that does not change.
  std::optional<bool> table_cause{};
  // The former values must come from an earlier table. Without that table, the record stays unchanged.
  bool lacks_values = false;
  bool is_held = false;  // The record stays revoked because of another record of the same person.
  // The record's retention period is over, so nobody can tell whether its last version still has the wrong values. It
  // is suspended with the cause `unknown`.
  bool suspends_in_doubt = false;
  Causes other_tables{};  // Other tables have listed the record as suspended while it was revoked.
};
// Decides what undoing `publication` still has to do to the record whose newest version is `stored`. `earlier` is the
// record's row in an earlier table, or null. A value from `earlier` is used only if it is exactly the value that the
// publication replaced.
UndoDecision DecideUndo(uint64_t publication, const StoredVersion& stored, RecordHistory history,
                        const HeldRecord* earlier, const std::string& source = "");

}  // namespace symbolon::office
