#pragma once
// Asks a node for the newest version of a record that was replaced.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "api/client.h"
#include "client/nodes/revocation.h"

namespace symbolon {

// Asks for an attestation of this issuer, and then for each that has taken the place of the one before. With
// `avoids_issuer`, it asks as VerifyOutside does (any_node.h).
absl::StatusOr<NewestVersion> FollowSuccessors(api::Client& client, const ledger::Trust& trust,
                                               const std::string& issuer, uint64_t attestation_number,
                                               api::Freshness freshness, bool avoids_issuer = false);

}  // namespace symbolon
