#pragma once
// The reasons that only the check of a passport's chip gives. They continue the list of verdict.h.

#include "ledger/state/verdict.h"

namespace symbolon::ledger {

inline constexpr Verdict kChipNotChecked{253};
inline constexpr Verdict kChipSignerRevoked{254};

}  // namespace symbolon::ledger
