#pragma once
// A clerk can answer a held table by keeping the published values of one attribute. Rows then state those values in place
// of the ones that the clerk has seen.

#include <set>

#include "office/rules/match.h"

namespace symbolon::office {

// Hashes a row's number in any spelling, with its series.
uint64_t MarkOfNumber(ByteView number, const identity::Record& record);

// Hashes the change of one attribute. The mark of an office, an authority or a place is the same in all records, so that one
// answer covers a renaming. Any other holds only for the record with this MarkOfNumber.
uint64_t MarkOfChangedValue(uint64_t number, const identity::Slot& slot, const identity::Record& before,
                            const identity::Record& after);

// `record` is a row that `found` calls changed. Returns the row as its source gave it, but with the published value wherever
// `kept` has the mark of its change. Returns nothing if there is no such value, or if it would contradict the others.
std::optional<identity::Record> WithKeptValues(const std::set<uint64_t>& kept, ByteView number,
                                               const identity::Record& record, const Comparison& found);

}  // namespace symbolon::office
