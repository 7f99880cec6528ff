#pragma once
// Recognises titles and remarks that clerks write into names. The function is pure and thread-safe.

#include "base/bytes.h"

namespace symbolon::identity {

// Returns the part of `name` that is the name itself: "Peter" for "Late Mr. Peter", and "Rose" for "Rose alias Mwende". The
// result is empty if the text only says that there is no name yet, as "Baby of Grace" does. Any of these may be a real name
// too, so a caller must not drop them unasked.
ByteView WithoutTitles(ByteView name);

}  // namespace symbolon::identity
