#include "client/nodes/ledger_clock.h"

#include <algorithm>
#include <cstdlib>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/profile/profile.h"

namespace symbolon {
namespace {

// The time of a head is that of its slowest signer if only a bare majority has signed. One slow clock would then make
// every right one look fast.
uint64_t MiddleTimeOf(const ledger::SignedHead& head) {
  std::vector<ledger::HeadSignature> signatures = head.signatures;
  std::ranges::sort(signatures, {}, &ledger::HeadSignature::time_ms);
  return signatures[(signatures.size() - 1) / 2].time_ms;
}

}  // namespace

// An old head may also come from a node that is cut off, or has just started. A linearizable read tells these apart.
absl::StatusOr<LedgerClock> ReadLedgerClock(api::Client& client, ledger::Trust& trust) {
  for (bool is_second = false;; is_second = true) {
    if (is_second) RETURN_IF_ERROR(client.Verify(0, {api::Freshness::Mode::kLinearizable, 0}).status());
    ASSIGN_OR_RETURN(const api::NewestHead newest, client.Head());
    RETURN_IF_ERROR(FollowMembers(client, trust).status());
    RETURN_IF_ERROR(SetDate(newest.head, client.NodeName(), trust));
    const uint64_t time_ms = MiddleTimeOf(trust.date()->head);
    const auto error = static_cast<int64_t>(NowMs() - time_ms);
    const bool agrees = std::abs(error) <= static_cast<int64_t>(ledger::kClocksDifferMs);
    if (agrees || is_second) return LedgerClock{time_ms, agrees ? 0 : error};
  }
}

}  // namespace symbolon
