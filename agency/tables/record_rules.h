#pragma once
// What no new version of a record may say, and what is worth a warning.

#include <cstdint>
#include <string>
#include <vector>

#include "identity/validate.h"

namespace symbolon::office {

// Returns the date in the time zone that is furthest ahead, as "2026-12-31".
std::string LatestDay(uint64_t time_ms);

// Returns the dates of events after `today`.
std::vector<const identity::Slot*> FutureDates(const identity::Record& record, const std::string& today);

// Returns dates and parties that do not fit together. Those for which BarsNewVersion is false are warnings.
std::vector<identity::Finding> Implausibilities(const identity::Record& record);

// Returns the Implausibilities, and what identity::Validate and the machine-readable zone warn of.
std::vector<identity::Finding> DoubtsAbout(const identity::Record& record);

// Whether this warning keeps a record from being attested. An attested record stays, so that its table is still read.
bool BarsNewVersion(identity::RejectCode warning);

// Returns why a record that identity::Validate accepts must not be attested. The result is empty if it may be.
std::vector<identity::Finding> FaultsOfNewVersion(const identity::Record& record, uint64_t now_ms);

// Returns false if the record was registered or issued after this time.
bool MayHaveExistedAt(const identity::Record& record, uint64_t time_ms);

}  // namespace symbolon::office
