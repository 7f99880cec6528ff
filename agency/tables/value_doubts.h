#pragma once
// Finds the doubts (tables/doubts.h) that a value shows by itself, without its table. All functions are pure.

#include <optional>
#include <vector>

#include "identity/validate.h"

namespace symbolon::office {

// These tell whether a trimmed text seems damaged, or to mean "none". `is_key` is true for the record's own number.
std::optional<identity::RejectCode> DoubtOfNumber(ByteView text, bool is_key);
std::optional<identity::RejectCode> DoubtOfWords(ByteView text, const identity::Slot& slot);
// Tells whether an export has divided a phrase such as "not known" into a family name and a given name.
bool AreDividedWordsForNone(ByteView family, ByteView given);

// Returns at most one doubt for each attribute. `number` is the record's number as its register writes it.
std::vector<identity::Finding> DoubtsOfValues(const identity::Record& record, ByteView number);

}  // namespace symbolon::office
