#pragma once
// Determines from the disclosed attributes whether a genuine document has expired.

#include <cstdint>
#include <optional>
#include <string_view>

#include "identity/verify_presentation.h"

namespace symbolon {

// Returns "expired" or "expiry_not_disclosed", or for a marriage "ended" or "end_not_disclosed". The result is empty if
// the document is still in force or never expires. A document is valid through its last day, in UTC.
std::string_view ValidityOf(const identity::PresentationFacts& facts, uint64_t now_ms);

inline constexpr std::string_view kHasExpired = "expired";

// Returns the amber reason for a result of ValidityOf, or nothing if the paper may be green.
std::optional<PaperReason> ReasonOfValidity(std::string_view validity, bool accepts_expired);

// Returns a result of ValidityOf in English, for a headline.
std::string_view ValidityWords(std::string_view validity);

}  // namespace symbolon
