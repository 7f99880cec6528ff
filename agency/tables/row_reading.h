#pragma once
// Records which attributes (slots) of a row may be parsed differently now than when the row was published. An import
// needs this to tell a change in the data from a change in parsing.

#include <bitset>
#include <map>

#include "identity/record.h"

namespace symbolon::office {

struct RowReading {
  // An earlier release or mapping may have read other values for these slots from the same cells.
  std::bitset<identity::kSlotCount> may_be_new{};
  // The mapping file does not cover the row's values for these slots, so a clerk must confirm them.
  std::bitset<identity::kSlotCount> unforeseen{};
  // An earlier release may have published these slots more or less precisely: with the zone's whole document code, or
  // with only the year of a date.
  std::bitset<identity::kSlotCount> has_equivalent{};
  // The dates that the cells state, for each slot in which the record has another value.
  std::map<uint8_t, Bytes> stated_dates{};

  // Whether changes in parsing alone explain all differences between the published record and the row.
  bool Explains(const identity::Record& published, const identity::Record& row) const;
  // Whether the published record differs from the row only in the ways that `has_equivalent` describes.
  bool DiffersOnlyInPrecision(const identity::Record& published, const identity::Record& row) const;
};

// Whether the row has a day or a month for a date of which the published record has only the year.
bool CompletesDate(const identity::Record& published, const identity::Record& row);

}  // namespace symbolon::office
