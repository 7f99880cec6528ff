#pragma once
// Checks the eVisas of the travellers on a list, by their passports.

#include <functional>
#include <optional>
#include <vector>

#include "client/visas/visa_query.h"
#include "tables/travellers/traveller.h"

namespace symbolon::office {

// Returns the day for which each traveller's eVisa is checked, in the order of the list. That is the day of arrival that
// the list states, or else `today`. A stated day that is unclear, or before yesterday, does not count. The list gets a
// remark for such days, and for unusual ones that count.
std::vector<std::string> SettleArrivalDays(TravellerList& list, const std::string& today);

// Tells whether the issuer says that it has revoked or suspended the eVisa.
bool IsRevokedOrSuspended(const visas::VisaAnswer& answer);

// Returns one answer for each query, for an arrival on the day.
using AskAboutVisas = std::function<absl::StatusOr<std::vector<visas::VisaAnswer>>(
    const std::vector<visas::VisaQuery>&, const std::string& day)>;

// Returns the best answer among each traveller's passports, in the order of the list and of `days`. The answer is nullopt
// for a traveller whose passports are all from the destination state.
absl::StatusOr<std::vector<std::optional<visas::VisaAnswer>>> CheckListedVisas(
    const TravellerList& list, const std::string& destination, const std::vector<std::string>& days,
    const AskAboutVisas& ask);

}  // namespace symbolon::office
