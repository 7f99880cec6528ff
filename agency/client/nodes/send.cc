#include "client/nodes/send.h"

#include "base/status_macros.h"
#include "client/nodes/patience.h"
#include "client/nodes/receipt_check.h"

namespace symbolon {

absl::StatusOr<api::Submitted> SendSigned(api::Client& client, ledger::Trust& trust, ByteView signed_bytes,
                                          int retry_for_ms,
                                          const std::function<absl::StatusOr<api::Submitted>()>& send) {
  return AskPatiently(retry_for_ms, [&]() -> absl::StatusOr<api::Submitted> {
    ASSIGN_OR_RETURN(api::Submitted answer, send());
    ASSIGN_OR_RETURN(const ledger::EntryHeader entry, CheckReceipt(answer, signed_bytes, client, trust));
    answer.entry_index = entry.index;
    return answer;
  });
}

}  // namespace symbolon
