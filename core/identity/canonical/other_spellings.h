#pragma once
// How a register may have spelt a name that was not found as typed (docs/specification/records.md section 2.9). Only askers
// use these rules, so they may change without harm to published tags. Pure and thread-safe. All results are personal data.

#include <vector>

#include "identity/canonical/lookup_profile.h"

namespace symbolon::identity {

inline constexpr size_t kMaxFurtherQuestions = 8;

// Returns what to ask for once LookupQuestions have found nobody, the likeliest first, and nothing twice. Except for a
// certificate, the original names of `person` must be what its Latin names were made from.
std::vector<Bytes> FurtherQuestions(const LookupProfile& profile, const Record& person);

// Returns the Latin names that `profile` asks for, such as "PETRENKO, OLGA", if one was typed in another script. Otherwise
// empty.
Bytes TransliteratedNames(const LookupProfile& profile, const Record& person);

}  // namespace symbolon::identity
