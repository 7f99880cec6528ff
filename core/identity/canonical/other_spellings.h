#pragma once
// Generates other spellings of a name that a look-up did not find as typed (docs/specification/records.md section 2.9).
// Only the querying side uses these rules, so they can change without affecting published data. Pure and thread-safe.
// All results are personal data.

#include <vector>

#include "identity/canonical/lookup_profile.h"

namespace symbolon::identity {

inline constexpr size_t kMaxFurtherQuestions = 8;

// Returns further distinct queries, the likeliest first, to try when the initial queries (LookupQuestions) found
// nobody. `profile` is the set of attributes to search by. The Latin names of `person` must have been derived from the
// names in the original script, except under the profile `certificate`.
std::vector<Bytes> FurtherQuestions(const LookupProfile& profile, const Record& person);

// Returns the Latin names that a look-up by `profile` uses, such as "PETRENKO, OLGA". The result is empty unless a name
// was typed in another script.
Bytes TransliteratedNames(const LookupProfile& profile, const Record& person);

}  // namespace symbolon::identity
