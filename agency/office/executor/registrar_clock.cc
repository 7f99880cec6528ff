// The part of Registrar that tells the time. After a power cut an office's clock may show any date.

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/ledger_clock.h"
#include "client/nodes/patience.h"
#include "office/executor/registrar.h"
#include "office/vault/writing/record_writer.h"

namespace symbolon::office {

absl::Status Registrar::ReadClock() {
  ASSIGN_OR_RETURN(const LedgerClock clock, ReadLedgerClock(*client_, *trust_));
  head_ms_ = clock.head_ms;
  clock_error_ms_ = clock.error_ms;
  return absl::OkStatus();
}

absl::Status Registrar::CheckClock() {
  constexpr int64_t kFarthestZoneMs = int64_t{15} * 3600 * 1000;
  constexpr int kUntilNextHeadMs = 3000;
  for (Patience patience(std::min(options_.retry_for_ms, kUntilNextHeadMs));;) {
    const absl::Status read = ReadClock();
    if (read.ok() && std::abs(clock_error_ms_) <= kFarthestZoneMs) return absl::OkStatus();
    if (patience.Wait()) continue;
    RETURN_IF_ERROR(read);
    return WithReason(
        absl::FailedPreconditionError(fmt::format("this computer's clock says {}, but the ledger's says {}: "
                                                  "set the clock. Nothing was published or destroyed",
                                                  TimeText(NowMs()), TimeText(head_ms_))),
        "wrong_clock");
  }
}

uint64_t Registrar::Now() const {
  return NowMs() - clock_error_ms_;
}

absl::StatusOr<uint64_t> Registrar::EraseExpired() {
  return writer_->EraseExpired(std::min(head_ms_, Now()));
}

}  // namespace symbolon::office
