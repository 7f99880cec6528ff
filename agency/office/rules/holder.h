#pragma once
// These pure rules say whether a row's suspension or revocation is meant for the record that has the row's number, although
// something else is wrong with the row or its table. The row may lack any value.

#include "identity/record.h"

namespace symbolon::office {

// True if the personal numbers agree. Where one is missing, the given name must agree, and the family name or the date of birth.
bool NamesHolder(const identity::Record& row, const identity::Record& held);
// False only if the row is plainly about somebody else, because it has names, and shares no name, birthday or personal number.
bool MayNameHolder(const identity::Record& row, const identity::Record& held);

}  // namespace symbolon::office
