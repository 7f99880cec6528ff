#pragma once
// Checks the eVisas of the travellers on a list, by their passports.

#include <functional>
#include <optional>
#include <vector>

#include "client/visas/visa_query.h"
#include "tables/travellers/traveller.h"

namespace symbolon::office {

// Returns one answer for each query.
using AskAboutVisas =
    std::function<absl::StatusOr<std::vector<visas::VisaAnswer>>(const std::vector<visas::VisaQuery>&)>;

// Returns the best answer among each traveller's passports, in the order of the list. The answer is nullopt for a
// traveller whose passports are all from the destination state.
absl::StatusOr<std::vector<std::optional<visas::VisaAnswer>>> CheckListedVisas(const TravellerList& list,
                                                                               const std::string& destination,
                                                                               const std::string& day,
                                                                               const AskAboutVisas& ask);

}  // namespace symbolon::office
