#pragma once
// Recognises titles and remarks that clerks write into names. The function is pure and thread-safe.

#include "base/bytes.h"

namespace symbolon::identity {

// Strips titles and remarks: "Late Mr. Peter" becomes "Peter", and "Rose alias Mwende" becomes "Rose". The result is
// empty for a placeholder such as "Baby of Grace". The stripped words may be part of a real name, so the caller must
// ask the user before dropping them.
// With `keeps_dit`, "Valdrin dit Lacombe" stays whole, because French law knows such surnames.
ByteView WithoutTitles(ByteView name, bool keeps_dit = false);

}  // namespace symbolon::identity
