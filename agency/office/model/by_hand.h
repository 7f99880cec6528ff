#pragma once
// Merges a source's row with what a clerk or another source has changed, in three ways: the row, that source's last row, and the record.

#include "office/model/held_record.h"

namespace symbolon::office {

// Returns the hash by which a former value is recognised.
Digest HashOfValue(const identity::Record& record, uint8_t slot);

// Remembers in `after` what the register said about the attributes that were corrected since. `before` is the version that it
// replaces.
void NoteByHand(const HeldRecord& before, uint64_t now_ms, HeldRecord& after);

struct RowMerge {
  bool keeps_correction = false;  // The source has not changed a value that a clerk has corrected.
  std::set<uint8_t>
      conflicts{};    // Both have changed these slots. The merged row has the source's values there.
  ValueHashes row{};  // This is the source's last row from now on.
  std::optional<ByHand> notes{};  // A version with the merged values gets these.
  bool keeps_others = false;      // The source has not changed a value that another source has changed.
  std::vector<uint8_t> taken{};   // In these slots, the source's values replace a clerk's.
  SourceId source = 0;
  ValueHashes behind{};  // This is its HeldRecord::behind from now on, unless its conflicts are accepted.
};

// Gives `row` the values of `held` wherever only others have changed them. A form has an empty `source`, and no last row.
RowMerge MergeRow(const HeldRecord& held, const std::string& source, identity::Record& row);
// Does so for a row of no particular source, and returns whether it has changed.
inline bool KeepByHand(const HeldRecord& held, identity::Record& row) {
  return MergeRow(held, "", row).keeps_correction;
}
// Under this id, HeldRecord::behind has what the source said before a clerk accepted its conflicting row. An undo needs that.
inline SourceId BeforeConflict(SourceId source) {
  return ~source;
}
// Gives the next version of `held` the notes of a merge, and a number that was corrected by hand.
void KeepNotesByHand(const HeldRecord& held, const RowMerge& merge, HeldRecord& next);
SourceId IdOfSource(std::string_view source);
// Replaces one source's entry in HeldRecord::behind.
void SetBehind(HeldRecord& held, SourceId source, const ValueHashes& values);
// Notes in `next` that `others` still have the values of `old`, where these differ. `slots` has a bit for each value that
// the changing source has a column for. What it removes for lack of a column, the others may bring back.
void LeaveBehind(const HeldRecord& old, uint32_t slots, const std::set<SourceId>& others, HeldRecord& next);
// Forgets what the sources have said of a slot since it was corrected.
void ForgetLastValues(ByHand& by_hand, uint8_t slot);

// Tells whether a name, the date of birth or the sex of the record's first subject was corrected by hand.
bool WasPersonCorrected(const HeldRecord& held);
// Returns a key of the date of birth before such a correction. It needs no old value, and so works where that is destroyed.
Bytes KeyBeforeCorrection(const identity::Record& record, const ByHand& by_hand = {});
// Gives `record`, which may be of any type, those corrected names, date of birth and sex of `held` whose old values it has.
identity::Record WithPersonCorrected(identity::Record record, const HeldRecord& held);

}  // namespace symbolon::office
