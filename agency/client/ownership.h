#pragma once
// Which keys and attestations of an agency are one office's (docs/guides/offices.md).

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "api/client.h"
#include "client/profile.h"
#include "ledger/members/offices.h"

namespace symbolon {

inline uint32_t OfficeOf(const ClientProfile& profile) {
  return ledger::OfficeOfKey(profile.batch_key_id);
}

// Whether the agency has, or had, an office besides its first.
bool HasOffices(const ledger::Agency& agency);
// Returns the office's batch keys, including ended ones, in ascending order of id.
std::vector<ledger::BatchKey> KeysOfOffice(const ledger::Agency& agency, uint32_t office);
// Makes `keys` the office's only keys in the `terms` of a decision. Other offices keep theirs.
void SetKeysOfOffice(uint32_t office, const std::vector<ledger::BatchKey>& keys, ledger::Agency& terms);

// Fails with FailedPrecondition when another office of the profile's agency has published one of these attestations, or may
// yet do so. Merged offices count as the profile's own. Those of other agencies pass, because the ledger guards them. Asks
// nothing for an agency without offices.
absl::Status CheckOwnAttestations(const ClientProfile& profile, api::Client& client,
                                  const ledger::Registry& registry, std::vector<uint64_t> numbers);

// Fails with FailedPrecondition unless this office has published the attestation, which stands for the records of a vault.
absl::Status CheckPublishedBy(api::Client& client, uint64_t number, const std::string& agency,
                              uint32_t office);

// The most batch keys that an agency can ever have, ended ones included.
inline constexpr size_t kMaxBatchKeys = 255;
// Fails with FailedPrecondition when the agency cannot have `more` new keys. Otherwise returns a warning if few would be
// left, or an empty string.
absl::StatusOr<std::string> CheckRoomForKeys(const ledger::Agency& agency, size_t more);

}  // namespace symbolon
