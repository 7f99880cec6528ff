#pragma once
// Folds a name in any script for look-ups, by removing differences of case, accents and separators
// (docs/specification/records.md section 2.9). The ledger holds keyed hashes (tags) of folded names, so the rules must
// never change. All functions are pure.

#include <set>
#include <vector>

#include "base/bytes.h"

namespace symbolon::identity {

// Returns the name's folded words in upper case, which are personal data. The result is empty for invalid UTF-8.
std::vector<Bytes> FoldedWords(ByteView name);
// Returns the FoldedWords, joined without separators.
Bytes FoldedName(ByteView name);

// Returns a number for each script in the name. The numbers serve only to compare two names.
std::set<int> ScriptsOf(ByteView name);

}  // namespace symbolon::identity
