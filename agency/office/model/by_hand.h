#pragma once
// Notes who has set and replaced a record's values, and which sources have not caught up with that.

#include "office/model/held_record.h"

namespace symbolon::office {

// Returns the hash by which a former value is recognised.
Digest HashOfValue(const identity::Record& record, uint8_t slot);
// Returns the start of that hash.
uint64_t MarkOfValue(const Digest& hash);

// Remembers in `after` what the register said about the attributes that were corrected since. `before` is the version that it
// replaces.
void NoteByHand(const HeldRecord& before, uint64_t now_ms, HeldRecord& after);

// Gives `next` the HeldRecord::changes of `old`, the version that it replaces. `by` is unset for a table's change that
// no clerk has decided, because that is in the record's history.
void NoteValueChanges(const HeldRecord& old, std::optional<SourceId> by, HeldRecord& next);

// Notes in a record's first version that its values are from this source.
void NoteFirstValues(SourceId by, HeldRecord& first);

// The next five functions need HeldRecord::tables.

// Returns the change that has given the slot its present value, or null.
const ValueChange* LastChangeOf(const HeldRecord& held, uint8_t slot);
// Tells whether the source has stated the slot's value, or one that somebody has changed since.
bool HasStatedValue(const Source& source, const HeldRecord& held, uint8_t slot);
// Tells whether the slot has its present value from this source.
bool IsValueOf(const Source& source, const HeldRecord& held, uint8_t slot);
// Tells whether it has that value from a publication that was undone.
bool IsFromUndoneTable(const HeldRecord& held, uint8_t slot);
// Returns those who have replaced or refused the value that `row` has in this slot.
std::set<SourceId> WhoHasReplaced(const HeldRecord& held, const identity::Record& row, uint8_t slot);

// Under this id, HeldRecord::behind has what the source said before a clerk accepted its conflicting row. An undo needs that.
inline SourceId BeforeConflict(SourceId source) {
  return ~source;
}
// Replaces these sources' entries in HeldRecord::behind.
void SetBehind(HeldRecord& held, const std::map<SourceId, ValueHashes>& entries);
// Notes in `next` that `others` still have the values of `old`, where these differ. What a mended mapping removes from
// its `dropped` slots, the others may bring back.
void LeaveBehind(const HeldRecord& old, SlotSet dropped, const std::set<SourceId>& others, HeldRecord& next);
// Returns the source's last values for the attributes that a clerk has corrected, or null.
const ValueHashes* LastRowOf(const ByHand& by_hand, const Source& source);
// Forgets what the sources have said of a slot since it was corrected.
void ForgetLastValues(ByHand& by_hand, uint8_t slot);

// Tells whether a name, the date of birth or the sex of the record's first subject was corrected by hand.
bool WasPersonCorrected(const HeldRecord& held);
// Returns a key of the date of birth before such a correction. It needs no old value, and so works where that is destroyed.
Bytes KeyBeforeCorrection(const identity::Record& record, const ByHand& by_hand = {});
// Gives `record`, which may be of any type, those corrected names, date of birth and sex of `held` whose old values it has.
identity::Record WithPersonCorrected(identity::Record record, const HeldRecord& held);

}  // namespace symbolon::office
