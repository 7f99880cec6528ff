#pragma once
// These pure rules undo a publication: they replay a record's history without it, and compare the result with the record.

#include <optional>

#include "office/model/publication.h"
#include "office/rules/plan.h"

namespace symbolon::office {

// Returns why the record is revoked, or nothing if its history alone leaves it valid.
std::optional<Ending> EndingBy(const RecordHistory& history);

// Returns what must be noted of a table's correction, so that it can be undone.
std::map<uint8_t, ChangedValue> ChangedValues(const HeldRecord& before, const identity::Record& after);

// Tells whether to record a row that repeats a suspension or revocation, so that the status survives if the earlier
// publication is undone.
bool IsWorthRepeating(const RecordHistory& history, RecordEvent::Kind kind, uint64_t source,
                      const std::string& source_name = "");

struct UndoDecision {
  bool revokes = false;
  std::optional<HeldRecord> next{};   // the version to attest
  std::optional<bool> table_cause{};  // whether its source suspends the record afterwards, if that changes
  bool lacks_values = false;          // it needs a row of an earlier table, and stays as it is without one
  bool is_held = false;               // it stays revoked because of another record of its person
  // It has expired, so nobody can tell whether its last version still has the wrong values. It gets the cause `unknown`.
  bool suspends_in_doubt = false;
  Causes other_tables{};  // Other tables have listed the record as suspended while it was revoked.
};
// Decides what undoing `publication` still has to do to the record whose newest version is `stored`. `earlier` is its row in
// an earlier table, or null. A value is taken from there only if it is the very one that was replaced.
UndoDecision DecideUndo(uint64_t publication, const StoredVersion& stored, RecordHistory history,
                        const HeldRecord* earlier, const std::string& source = "");

}  // namespace symbolon::office
