#pragma once
// Finds what an adoption would leave of the former identity. An adoption is also how a change of sex is recorded.

#include <absl/status/status.h>

#include <string>
#include <string_view>
#include <vector>

#include "office/model/held_record.h"

namespace symbolon::office {

inline constexpr char kAdoptionLeftovers[] = "adoption_leftovers";

// Returns the attributes that belong to a replaced name or parent, still have their values, and are not named in
// `settings` (NAME=VALUE). Clerks' earlier corrections replace too. A Latin form that follows from its name is left out.
std::vector<std::string_view> LeftoversOfAdoption(const HeldRecord& before, const identity::Record& after,
                                                  const std::vector<std::string>& settings);
// Does the same for a stored record, by what its clerks have changed.
std::vector<std::string_view> LeftoversOfAdoption(const HeldRecord& adopted);

// Fails with InvalidArgument and the reason kAdoptionLeftovers unless the list is empty.
absl::Status CheckNoLeftovers(const std::vector<std::string_view>& leftovers);

}  // namespace symbolon::office
