#include "client/nodes/successors.h"

#include "base/status_macros.h"
#include "client/nodes/any_node.h"

namespace symbolon {

// It ends: the ledger takes no revoked attestation as a successor.
absl::StatusOr<NewestVersion> FollowSuccessors(api::Client& client, const ledger::Trust& trust,
                                               const std::string& issuer, uint64_t attestation_number,
                                               api::Freshness freshness, bool avoids_issuer) {
  for (std::optional<uint64_t> first;;) {
    ASSIGN_OR_RETURN(const api::Verified answer,
                     VerifyOutside(client, avoids_issuer ? issuer : "", attestation_number, freshness));
    if (answer.status > api::AttestationStatus::kSuspended)
      return absl::UnavailableError("the node lags behind");
    const auto revocation = ReadRevocation(answer.revocation, trust, issuer, attestation_number);
    if (!revocation || !revocation->successor)
      return NewestVersion{attestation_number, static_cast<ledger::Status>(answer.status), first};
    attestation_number = *revocation->successor;
    first = first.value_or(attestation_number);
  }
}

}  // namespace symbolon
