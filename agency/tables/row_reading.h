#pragma once
// Records which attributes (slots) of a row may be parsed differently now than when the row was published. An import
// needs this to tell a change in the data from a change in parsing.

#include <bitset>

#include "identity/record.h"

namespace symbolon::office {

struct RowReading {
  // An earlier release or mapping may have read other values for these slots from the same cells.
  std::bitset<identity::kSlotCount> may_be_new{};
  // The mapping file does not cover the row's values for these slots, so a clerk must confirm them.
  std::bitset<identity::kSlotCount> unforeseen{};

  // Whether changes in parsing alone explain all differences between the published record and the row.
  bool Explains(const identity::Record& published, const identity::Record& row) const;
};

}  // namespace symbolon::office
