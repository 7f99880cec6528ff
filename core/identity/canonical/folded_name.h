#pragma once
// A name in any script, without what people type differently: case, accents and separators (docs/specification/records.md section 2.9). Tags of
// these values are published, so the rules never change. Pure.

#include <set>
#include <vector>

#include "base/bytes.h"

namespace symbolon::identity {

// Its words, in upper case. None if it is no UTF-8. Personal data.
std::vector<Bytes> FoldedWords(ByteView name);
// The same without anything between them.
Bytes FoldedName(ByteView name);

// A number for each script that its letters are of. Only for comparing two names.
std::set<int> ScriptsOf(ByteView name);

}  // namespace symbolon::identity
