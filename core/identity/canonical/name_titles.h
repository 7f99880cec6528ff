#pragma once
// Recognises titles and remarks that clerks write into names. The function is pure and thread-safe.

#include "base/bytes.h"

namespace symbolon::identity {

// Strips titles and remarks: "Late Mr. Peter" becomes "Peter", and "Rose alias Mwende" becomes "Rose". The result is
// empty for a placeholder such as "Baby of Grace". The stripped words may be part of a real name, so the caller must
// ask the user before dropping them.
ByteView WithoutTitles(ByteView name);

}  // namespace symbolon::identity
