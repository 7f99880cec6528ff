// These pure rules recognise a record whose register now gives it another number.
#pragma once

#include <cstdint>
#include <vector>

#include "office/rules/plan.h"

namespace symbolon::office {

// Says how well a row fits a stored record, apart from its number and from corrections by hand.
enum class Resemblance : uint8_t {
  kNone,
  kSimilar,     // Row and record share a name and a date, as with twins or after a correction.
  kSamePerson,  // All names and dates of birth are the same.
  kIdentical,
};
Resemblance ResemblanceOf(const HeldRecord& held, identity::Record row);

// Returns true unless the record is a mere leftover of an undone table import. A leftover was revoked by the undo, and
// is not suspended, corrected by a clerk or hidden from other offices.
bool IsMoreThanUndoneImport(const StoredVersion& stored);

// True if one number has every part (the text between separators) of the other,
// or is the other with a year joined to it.
bool AreNumbersRelated(ByteView a, ByteView b);

// Changes `held`, a copy of a stored record, to look as if it had been published under the row's number, so that the
// numbers compare equal.
void AssumeNumber(const identity::Record& row, ByteView number, HeldRecord& held);

}  // namespace symbolon::office
