#pragma once
// Determines which office of an agency owns a batch key (a key for publishing) or an attestation (a record's hash on
// the ledger). See docs/guides/offices.md.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "api/client.h"
#include "client/profile/profile.h"
#include "ledger/members/offices.h"

namespace symbolon {

inline uint32_t OfficeOf(const ClientProfile& profile) {
  return ledger::OfficeOfKey(profile.batch_key_id);
}

// Whether the agency has, or had, more offices than the office with which it was founded.
bool HasOffices(const ledger::Agency& agency);
// Returns the office's batch keys, including retired keys, in ascending order of id.
std::vector<ledger::BatchKey> KeysOfOffice(const ledger::Agency& agency, uint32_t office);
// Replaces the office's keys with `keys` in `terms`, the agency's proposed registry entry. Other offices are
// unaffected.
void SetKeysOfOffice(uint32_t office, const std::vector<ledger::BatchKey>& keys, ledger::Agency& terms);

// Fails with FailedPrecondition if another office of the profile's agency has published any of these attestations, or
// may yet do so. Offices that were merged into the profile's office count as that office. Attestations of other
// agencies pass, because the ledger itself rejects changes to them. Sends no request unless HasOffices is true.
absl::Status CheckOwnAttestations(const ClientProfile& profile, api::Client& client,
                                  const ledger::Registry& registry, std::vector<uint64_t> numbers);

// Fails with FailedPrecondition unless this office has published attestation `number`. Callers pass one attestation
// from a vault (a record store) to check that the vault belongs to the office.
absl::Status CheckPublishedBy(api::Client& client, uint64_t number, const std::string& agency,
                              uint32_t office);

// The most batch keys that an agency can ever have, including retired keys.
inline constexpr size_t kMaxBatchKeys = 255;
// Fails with FailedPrecondition when the agency cannot have `more` new keys. Otherwise returns a warning if few would
// be left, or an empty string.
absl::StatusOr<std::string> CheckRoomForKeys(const ledger::Agency& agency, size_t more);

}  // namespace symbolon
