#pragma once
// Says where a row is read in another way than it may have been when it was published. Admission needs this to tell a changed
// row from a changed reading.

#include <bitset>

#include "identity/record.h"

namespace symbolon::office {

struct RowReading {
  // An earlier release or mapping may have read other values for these slots from the same cells.
  std::bitset<identity::kSlotCount> may_be_new{};
  // The mapping has not foreseen what the row states for these slots, so a clerk must confirm their values.
  std::bitset<identity::kSlotCount> unforeseen{};

  // Tells whether the reading alone explains all differences between the published record and the row.
  bool Explains(const identity::Record& published, const identity::Record& row) const;
};

}  // namespace symbolon::office
