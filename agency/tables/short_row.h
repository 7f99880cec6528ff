#pragma once
// A list of statuses needs only what the police know: the number, with the names or with one name and the birthday.
// Such a row is "short" if it lacks a value that every record has.

#include <string>
#include <vector>

#include "tables/row_mapper.h"

namespace symbolon::office {

// Tells whether a list of statuses must map this required slot. That holds for the number, and for the holder's name
// unless the mapping reads its Latin form.
bool IsNeededForStatus(const Mapping& mapping, const identity::Slot& slot);

// Removes the refusals of missing values that a list of statuses does not need. `record` is what the row states.
// Returns true if the row is short. One that does not say whom it means keeps or gets a refusal.
bool ExcuseMissingValues(const Mapping& mapping, const identity::Record& record,
                         std::vector<Refusal>& refusals);

}  // namespace symbolon::office
