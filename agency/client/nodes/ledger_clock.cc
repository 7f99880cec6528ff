#include "client/nodes/ledger_clock.h"

#include <cstdlib>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/profile/profile.h"

namespace symbolon {

// An old head may also come from a node that is cut off, or has just started. A linearizable read tells these apart.
absl::StatusOr<LedgerClock> ReadLedgerClock(api::Client& client, ledger::Trust& trust) {
  for (bool is_second = false;; is_second = true) {
    if (is_second) RETURN_IF_ERROR(client.Verify(0, {api::Freshness::Mode::kLinearizable, 0}).status());
    ASSIGN_OR_RETURN(const api::NewestHead newest, client.Head());
    RETURN_IF_ERROR(FollowMembers(client, trust).status());
    RETURN_IF_ERROR(SetDate(newest.head, client.NodeName(), trust));
    const auto error = static_cast<int64_t>(NowMs() - trust.date()->time_ms);
    const bool agrees = std::abs(error) <= static_cast<int64_t>(ledger::kClocksDifferMs);
    if (agrees || is_second) return LedgerClock{trust.date()->time_ms, agrees ? 0 : error};
  }
}

}  // namespace symbolon
