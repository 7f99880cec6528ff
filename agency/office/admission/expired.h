// Finds expired records: their retention has ended and their content is destroyed, but their attestations are not revoked.
#pragma once

#include "office/rules/match.h"
#include "office/vault/vault.h"

namespace symbolon::office {

inline bool IsExpired(const Version& version) {
  return version.erased && version.standing == Standing::kValid;
}

// Tells whether a row stands for such a record. Attesting the row must then supersede it, or its paper would stay valid.
absl::StatusOr<bool> MatchesExpired(Vault& vault, const Comparison& found);

// Returns those that have one of these NumberKeys, and that the actor may change.
absl::StatusOr<std::vector<Version>> FindExpired(Vault& vault, const std::vector<uint64_t>& keys);

// Tells a clerk that such a record may be the one that was meant, and how to end it.
std::string ExpiredWarning(const Version& version);

}  // namespace symbolon::office
