#pragma once
// Plausibility checks for a new or corrected record. Some findings prevent publishing, and the others are warnings.

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "identity/validate.h"

namespace symbolon::office {

// Returns the date in the time zone that is furthest ahead, as "2026-12-31".
std::string LatestDay(uint64_t time_ms);

// Returns the attributes that date an event later than `today`.
std::vector<const identity::Slot*> FutureDates(const identity::Record& record, const std::string& today);

// Finds implausible dates, ages and spouses in a marriage or death record. A finding is only a warning unless
// BarsNewVersion is true for it.
std::vector<identity::Finding> Implausibilities(const identity::Record& record);

// Returns the warnings that a change of `before` to `after` introduces: the DoubtsOfValues, the Implausibilities, those of
// identity::Validate, names that are not in the machine-readable zone, and values of a visa that may not match its passport.
// `number` is the new version's number as its register writes it.
std::vector<identity::Finding> WarningsOfCorrection(const identity::Record& before,
                                                    const identity::Record& after, ByteView number);

// Whether this warning prevents publishing a new version of a record. A version that is already published is not
// affected, so that its table can still be imported.
bool BarsNewVersion(identity::RejectCode warning);

// Returns the reasons, if any, not to publish a record that has passed identity::Validate.
std::vector<identity::Finding> FaultsOfNewVersion(const identity::Record& record, uint64_t now_ms);

// Returns false if the record was registered or issued after this time.
bool MayHaveExistedAt(const identity::Record& record, uint64_t time_ms);

}  // namespace symbolon::office
