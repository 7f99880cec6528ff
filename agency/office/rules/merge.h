#pragma once
// Merges a source's row with its record, in three ways: the row, that source's last row, and the record.

#include <map>
#include <set>
#include <vector>

#include "office/model/by_hand.h"
#include "office/model/source.h"

namespace symbolon::office {

using ValuesBySource = std::map<SourceId, ValueHashes>;

struct RowMerge {
  bool keeps_correction = false;  // The source has not changed a value that a clerk has corrected.
  bool keeps_others = false;      // The source has not changed a value that another source has changed.
  SlotSet kept{};    // In these slots, the source has not changed what somebody else has changed.
  SlotSet silent{};  // The record has these values, and the source says nothing about them.
  // The row has empty cells for these silent values, and its source may have stated them before. Only a clerk can tell.
  SlotSet perhaps_withdrawn{};
  bool keeps_zeros = false;  // A number of the row has only lost its leading zeros, and has got them back.
  // A clerk must decide about these slots. The merged row has the source's values there.
  std::set<uint8_t> conflicts{};
  // The source's values contradict those about which it is silent, so nobody may publish the merged row.
  bool is_inconsistent = false;
  ValueHashes row{};              // This is the source's last row from now on.
  std::optional<ByHand> notes{};  // A version with the merged values gets these.
  std::vector<uint8_t> taken{};   // In these slots, the source's values replace a clerk's.
  SourceId source = 0;
  // These are the source's entries in HeldRecord::behind from now on, unless its conflicts are accepted.
  ValuesBySource behind{};

  bool ChangesRow() const { return kept.any() || silent.any() || keeps_zeros; }
};

// Gives `row` the values of `held` wherever the source is silent, or only others have changed them. Unless
// HeldRecord::tables is filled in, it does not know what tables have changed.
RowMerge MergeRow(const HeldRecord& held, const Source& source, identity::Record& row);
// Does so for a row of no particular source, and returns whether it has changed.
inline bool KeepByHand(const HeldRecord& held, identity::Record& row) {
  return MergeRow(held, {}, row).keeps_correction;
}
// Gives the next version of `held` the notes of a merge, and a number that was corrected by hand or has lost its zeros.
void KeepNotesByHand(const HeldRecord& held, const RowMerge& merge, HeldRecord& next);

}  // namespace symbolon::office
