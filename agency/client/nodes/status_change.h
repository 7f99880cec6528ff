#pragma once
// Signing and sending a status transaction.

#include <absl/status/statusor.h>

#include <functional>
#include <vector>

#include "api/client.h"
#include "client/profile/profile.h"
#include "ledger/entries/status_change.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

// "valid", "revoked", "suspended", "void" or "unknown".
const char* StatusName(api::AttestationStatus status);

// Signs with the profile's batch key, takes the next sequence number of that key and sends until there is a
// definite answer, with the same bytes. OK only when the receipt proves that the ledger has taken them
// (receipt_check.h). When the number turns out to be taken, it fails rather than try another: the person
// repeats a revocation knowingly. `changes` in any order, at most ledger::kMaxStatusChanges.
// FailedPrecondition, and nothing is sent, when one of them is about an attestation of another office.
// `may_sign` is asked once the sequence number is fixed.
absl::StatusOr<api::Submitted> SubmitStatusChange(
    const ClientProfile& profile, api::Client& client, ledger::Trust& trust,
    std::vector<ledger::StatusChange> changes, int retry_for_ms = 60000,
    const std::function<absl::Status()>& may_sign = absl::OkStatus);

}  // namespace symbolon
