#pragma once
// Correcting one record by hand.

#include <absl/status/status.h>

#include <string>
#include <string_view>
#include <vector>

#include "office/model/held_record.h"

namespace symbolon::office {

// The Latin forms of names that follow from the names themselves. Nobody needs to type them.
std::vector<std::string_view> LatinThatFollows(const identity::Record& record);

// Returns the Latin names that a correction neither changes nor confirms, although it changes their originals.
std::vector<std::string_view> StaleLatinNames(const identity::Record& before, const identity::Record& after,
                                              const std::vector<std::string>& settings);

// Sets attributes as a person types them: "birth_date=2024-01-12", or "birth_place=" to remove one. Dates are YYYY-MM-DD. The
// attributes that follow from others are computed again, also the Latin form of a name in Latin letters. InvalidArgument, with
// the attribute and what to do, when the result is no good record.
absl::Status SetAttributes(const std::vector<std::string>& settings, HeldRecord& held);

}  // namespace symbolon::office
