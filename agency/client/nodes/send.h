#pragma once
// Sending what was signed until there is a definite answer.

#include <absl/status/statusor.h>

#include <functional>

#include "api/client.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

// Calls `send` with the same bytes while the network is away, for so long. OK only when the receipt proves that the ledger has
// taken `signed_bytes` (receipt_check.h). When its sequence number turns out to be taken by something else, it fails rather than
// try another.
absl::StatusOr<api::Submitted> SendSigned(api::Client& client, ledger::Trust& trust, ByteView signed_bytes,
                                          int retry_for_ms,
                                          const std::function<absl::StatusOr<api::Submitted>()>& send);

}  // namespace symbolon
