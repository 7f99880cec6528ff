#pragma once
// Says which of two documents is at fault, if a certificate or a visa was checked with its holder's passport.

#include <string>
#include <string_view>

#include "client/judge/checked_paper.h"
#include "identity/verify_presentation.h"

namespace symbolon::cli {

// Returns sentences such as "The passport is suspended. The birth certificate is valid." `details.pair` must be set.
// `sentence` explains the verdict's reason, and comes first if the two documents do not fit each other.
std::string PairInWords(const identity::PresentationResult& result, const PaperDetails& details,
                        std::string_view sentence);

}  // namespace symbolon::cli
