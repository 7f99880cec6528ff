#pragma once
// New certificates for everybody: because whoever has copied the vault can show the old ones, or because their network has ended.

#include <absl/status/statusor.h>

#include <functional>
#include <vector>

#include "office/executor/registrar.h"

namespace symbolon::office {

struct OldCertificates {
  std::vector<RecordId> ids;  // in the vault
  uint64_t suspended = 0;     // left out: nobody needs a certificate that is refused
};

// Records that are valid for this office, and were signed with a key that is valid no more.
absl::StatusOr<OldCertificates> FindOldCertificates(Registrar& registrar, Vault& vault);

// Attests them once more, in the place of the old versions. If it breaks off, FindOldCertificates finds the rest.
absl::Status ReissueAll(Registrar& registrar, Vault& vault, const std::vector<RecordId>& ids,
                        const std::function<void(uint64_t done)>& on_progress);

// The records that the vault has on the successor.
struct Reattested {
  uint64_t valid = 0;
  uint64_t suspended = 0;
  uint64_t revoked = 0;  // Only this run counts.
};
// Moves a vault to the registrar's network, and attests its records there. What the vault calls revoked is attested as revoked,
// what only the predecessor's export calls so waits for a decision, and what either calls suspended stays so. If it breaks off, or if
// revoked records are left after a move, the same call goes on. The registrar needs `moves_vault`.
absl::StatusOr<Reattested> Reattest(Registrar& registrar, Vault& vault, const LastExport& predecessor,
                                    const std::function<void(uint64_t done, uint64_t total)>& on_progress);

}  // namespace symbolon::office
