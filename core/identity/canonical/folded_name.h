#pragma once
// A name in any script, without what people type differently: case, accents and separators (docs/specification/records.md
// section 2.9). Tags of these values are published, so the rules never change. Pure.

#include <set>
#include <vector>

#include "base/bytes.h"

namespace symbolon::identity {

// Returns the name's folded words in upper case, or none if it is not UTF-8. They are personal data.
std::vector<Bytes> FoldedWords(ByteView name);
// Returns the FoldedWords, joined without separators.
Bytes FoldedName(ByteView name);

// Returns a number for each script in the name. The numbers serve only to compare two names.
std::set<int> ScriptsOf(ByteView name);

}  // namespace symbolon::identity
